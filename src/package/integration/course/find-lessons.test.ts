import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { readLab, readWords } from '../../../site/content/read-lab.ts';
import { UserProject } from '../../testing/user-project.ts';
import { routesOf } from '../vite/site-code.ts';
import { readCourseOptions } from './course-options.ts';
import { findLessons } from './find-lessons.ts';

const first = '01-basics/01-first-topic';
const welcome = '01-basics/00-welcome';
const text = (frontMatter = '', body = 'Only text.') =>
  `---\ntitle: Welcome\ndescription: Read this.\n${frontMatter}\n---\n\n${body}\n`;

function starterWith(files) {
  const project = new UserProject();
  onTestFinished(() => project.remove());
  cpSync('sandboxes/starter-course', project.folder, { recursive: true });
  project.write(files);
  return project.folder;
}

const lessonsOf = (root, options) =>
  findLessons(root, readCourseOptions({ title: 'T', ...options }));

function readWelcome(files) {
  const paths = Object.entries(files).map(([name, each]) => [`lessons/${welcome}/${name}`, each]);
  const root = starterWith(Object.fromEntries(paths));
  const { lab } = readLab({ root, id: welcome });
  readWords(join(root, 'lessons', welcome, 'en.mdx'), lab);
  return lab;
}

test('a build leaves out a draft, even a broken one, and a translation that is a draft', () => {
  const root = starterWith({
    [`lessons/${welcome}/en.mdx`]: text('draft: true # soon\nsteps: ['),
    [`lessons/${first}/de.mdx`]: text('draft: true').replaceAll('\n', '\r\n'),
    'lessons/01-basics/02-about/en.mdx': text('draft: false', 'draft: true'),
  });
  const found = (options) =>
    lessonsOf(root, { languages: ['en', 'de'], ...options }).map(
      ({ id, texts }) => `${id} ${Object.keys(texts)}`,
    );
  expect(found()).toEqual([`${first} en`, '01-basics/02-about en']);
  expect(found({ hasDrafts: true })).toEqual([
    `${welcome} en`,
    `${first} en,de`,
    '01-basics/02-about en',
  ]);
});

test('a course of drafts says why it has no lesson', () => {
  const root = starterWith({ [`lessons/${first}/en.mdx`]: text('draft: true') });
  expect(() => lessonsOf(root)).toThrow('every lesson is a draft');
});

test('a lesson that is only text needs no lab.yaml, but can have its minutes there', () => {
  const long = text('', 'word '.repeat(500));
  expect(readWelcome({ 'en.mdx': long })).toMatchObject({ machines: [], minutes: 3 });
  expect(readWelcome({ 'en.mdx': long, 'lab.yaml': 'minutes: 7' }).minutes).toBe(7);
});

test.each([
  [{ 'en.mdx': text('', '<Command run="ls" />') }, /en\.mdx:7: <Command> needs a lab/],
  [{ 'en.mdx': text('steps: {}') }, /lab\.yaml: this file is missing/],
  [{ 'en.mdx': text(), 'lab.yml': 'minutes: 1' }, /lab\.yml: rename this file to lab\.yaml/],
  [{ 'en.mdx': text(), 'lab.yaml': 'minutes: 1\nstart: [ls]' }, /yaml:2: start: needs a lab/],
])('a forgotten lab is not taken for a text: %#', (files, message) => {
  expect(() => readWelcome(files)).toThrow(message);
});

test('a course has the pages that it names, and by default those of the releases', () => {
  const pagesOf = (options) => {
    const course = readCourseOptions({ title: 'T', ...options });
    const routes = routesOf({ course, usesPackage: false, takenPaths: [] });
    return [
      ...new Set(
        routes.flatMap(({ pattern }) => /^.\[lang\].([a-z-]+)(\/|$)/.exec(pattern)?.[1] ?? []),
      ),
    ];
  };
  expect(pagesOf({ pages: [] }).sort()).toEqual(['browser-check', 'progress']);
  expect(pagesOf({ pages: ['class'] }).sort()).toEqual(['browser-check', 'class', 'progress']);
  expect(pagesOf({})).toEqual(
    expect.arrayContaining(
      'class commands drills glossary lab playground review settings'.split(' '),
    ),
  );
  expect(readCourseOptions({ title: 'T', pages: ['manual'] }).hasManual).toBe(true);
  expect(() => pagesOf({ pages: ['drill'] })).toThrow('Did you mean "drills"?');
});
