import { expect, test } from 'vitest';
import { adviceForNode } from './new-course.ts';

test('new asks for an upgrade only on a Node that cannot build the course', () => {
  for (const version of ['20.18.3', '21.7.0', '22.11.0'])
    expect(adviceForNode(version)).toContain('Upgrade Node');
  expect(adviceForNode('20.19.0')).toContain('no harm');
  for (const version of ['22.12.0', '24.0.0']) expect(adviceForNode(version)).toBeUndefined();
});
