import { labsIn, offersJava } from '../../course/model/java-lab.ts';
import type { LessonContext } from '../content/lesson-context.ts';
import { pageLanguage, preferLanguage, reloadIn } from '../work/code-choice.ts';

const all = <E extends Element>(selector: string) => document.querySelectorAll<E>(selector);

/** Leaves only the chosen language in the page, and returns its lesson. Call it before anything reads the page. */
export function inChosenLanguage(context: LessonContext): LessonContext {
  const { lesson } = context;
  if (!offersJava(lesson.lab)) return context;
  const isJava = pageLanguage() === 'java';
  for (const button of all<HTMLButtonElement>('.code-language button')) {
    const isChosen = isJava === (button.value === 'java');
    button.setAttribute('aria-pressed', String(isChosen));
    if (!isChosen) button.addEventListener('click', () => void choose(button.value));
  }
  for (const button of all<HTMLButtonElement>('.other-code-language button'))
    button.addEventListener('click', () => void choose(button.value));
  if (isJava) removeTypeScript();
  for (const part of all('.in-typescript')) part.replaceWith(...part.childNodes);
  replaceJavaTemplates(isJava);
  markCardsAgain();
  return {
    ...context,
    lesson: { ...lesson, ...labsIn(isJava ? 'java' : 'typescript', lesson.lab) },
  };
}

/** Text for Java can contain examples for Java, so a template can contain others. */
function replaceJavaTemplates(isJava: boolean): void {
  const parts = all<HTMLTemplateElement>('template[data-java]');
  for (const part of parts) part.replaceWith(isJava ? part.content : '');
  if (parts.length > 0) replaceJavaTemplates(isJava);
}

/** Other elements are neighbours now than when `markCardsAboveExamples` marked them. */
function markCardsAgain(): void {
  for (const card of all('[data-above-example]')) card.removeAttribute('data-above-example');
  for (const { previousElementSibling: card } of all('.example'))
    if (card && (!card.matches('p') || card.querySelector('.file')))
      card.toggleAttribute('data-above-example', true);
}

function removeTypeScript(): void {
  for (const part of all('[data-typescript]')) part.remove();
  // A lesson without a recording in Java has only the examples of the TypeScript program.
  for (const example of all('.example')) {
    if (!/\w\.ts/.test(example.textContent ?? '')) continue;
    for (const mark of all(`[href="#${example.id}"]`)) mark.setAttribute('href', '#lab');
    example.remove();
  }
}

async function choose(language: string): Promise<void> {
  preferLanguage(language);
  await reloadIn(language);
}
