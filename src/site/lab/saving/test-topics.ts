import type { LabSettings } from '../../../course/model/lesson.ts';

/** Returns the topics that a lesson itself fills with the perf tool's generated records. */
export function testTopicsOf({ start, steps }: Pick<LabSettings, 'start' | 'steps'>): Set<string> {
  const commands = [...start, ...steps.flatMap(({ solution }) => solution)];
  return new Set(
    commands.flatMap(({ run }) =>
      [...run.matchAll(/producer-perf-test\.sh .*?--topic ([\w.-]+)/g)].map(
        ([, topic = '']) => topic,
      ),
    ),
  );
}
