import { expect, test } from 'vitest';
import { lastingEditorsBefore } from '../../../course/lesson-lab/lesson-texts.ts';
import { offersJava } from '../../../course/model/java-lab.ts';
import { lessonWordsOf } from '../../../course/slips/lesson-words.ts';
import { packageRoot } from '../../server/package-root.ts';
import { findLessons } from '../course/find-lessons.ts';
import { inCodeLanguage, loadLesson } from './load-lesson.ts';

test.for(['typescript', 'java'])(
  'in %s, a later solution of WordCount costs none of the skipped experiments',
  async (code) => {
    const source = findLessons(packageRoot, { include: [], languages: ['en'] }).find(({ id }) =>
      id.endsWith('wordcount-dsl'),
    );
    const { data } = inCodeLanguage(await loadLesson(source, 'en', packageRoot), code);
    const revealedBy = (step) =>
      lastingEditorsBefore(data, `worker1${data.lab.editorFiles[0]}`, step).map(({ id }) => id);
    expect(revealedBy('group')).toEqual([]);
    expect(revealedBy('serde')).toEqual(['group']);
  },
);

test('a lesson in both code languages stops a program of either', async () => {
  const commands = [];
  for (const source of findLessons(packageRoot, { include: [], languages: ['en'] })) {
    const { lab } = (await loadLesson(source, 'en', packageRoot)).data;
    if (offersJava(lab))
      commands.push(...(JSON.stringify(lab).match(/\b(pkill|pgrep) [^;"]+/g) ?? []));
  }
  expect(commands).not.toEqual([]);
  expect(commands.filter((command) => /\.(ts|java)\b|\^(node|java)/.test(command))).toEqual([]);
});

test('the sentence of a check does not make its words names of the lesson', async () => {
  const source = findLessons(packageRoot, { include: [], languages: ['en'] }).find(({ id }) =>
    id.endsWith('02-producer'),
  );
  const { lab, files } = (await loadLesson(source, 'en', packageRoot)).data;
  expect(JSON.stringify(lab.steps.map(({ checks }) => checks))).toMatch(/\border\b/);
  const words = lessonWordsOf(lab, files);
  expect([words.has('orders'), words.has('order')]).toEqual([true, false]);
});
