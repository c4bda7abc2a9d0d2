import { textsIn } from '../../i18n/course-texts.ts';
import { lang } from '../../i18n/page-language.ts';
import { teachTexts } from '../../i18n/teach-texts.ts';

export const texts = textsIn(teachTexts, lang);
