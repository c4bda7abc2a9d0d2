import { resolve } from 'node:path';
import type { Command } from '../../commands/command.ts';
import { readBuiltSite } from '../../server/built-site.ts';
import { recordLessons } from '../recording/record-lessons.ts';
import { build, buildFolder, requireChromium, requireLessons } from './author-course.ts';

export const recordCourse: Command = {
  summary:
    'Runs the commands of each lesson in Chromium, and stores their results beside it. The lesson’s page shows them as examples.',
  operands: '[WORDS OF A LESSON’S ADDRESS]',
  flags: { drafts: ['', 'also records the drafts'] },
  async run(args) {
    const words = requireLessons(args.operands);
    const { chromium, executablePath } = requireChromium();
    await build(args.has('drafts'));
    const course = {
      root: resolve(),
      site: readBuiltSite(resolve(buildFolder)),
      words,
    };
    // A private window has a slower disk than a learner's.
    return await recordLessons(course, (options) =>
      chromium.launchPersistentContext('', { ...options, executablePath }),
    );
  },
};
