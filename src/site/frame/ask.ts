import { askQuestion } from '../../ui/controls/question.tsx';
import { textsIn } from '../i18n/course-texts.ts';
import { lang } from '../i18n/page-language.ts';
import { questionTexts } from '../i18n/question-texts.ts';

export const answers = textsIn(questionTexts, lang);

/** Asks the user to confirm. `action` is the label of the button that does so. */
export function ask(question: string, action: string = answers.proceed): Promise<boolean> {
  return askQuestion({ text: question, action, cancel: answers.cancel });
}
