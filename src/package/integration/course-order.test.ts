import { expect, test } from 'vitest';
import { findLessons } from './find-lessons.ts';

test('`order` moves included parts and lessons, and the others sort by number and name', () => {
  const ordered = [
    '03-kraft/02-three-nodes',
    '02-monitoring/01-efak',
    '04-streams/02-wordcount-dsl',
    '04-streams/06-state',
    '04-streams/03-streams-and-tables',
    '04-streams/07-exactly-once',
    '04-streams/07-tests-and-errors',
  ];
  const course = { include: ordered.toReversed(), languages: ['en'] };
  const ids = findLessons('sandboxes/starter-course', course).map(({ id }) => id);
  expect(ids).toEqual(['01-basics/01-first-topic', ...ordered]);
});
