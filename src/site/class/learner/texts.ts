import { classTexts } from '../../i18n/class-texts.ts';
import { textsIn } from '../../i18n/course-texts.ts';
import { lang } from '../../i18n/page-language.ts';

export const texts = textsIn(classTexts, lang);
