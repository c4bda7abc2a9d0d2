import { z } from 'zod';
import { namedCheckSchemas } from './named-checks.ts';

const { topic, records, setting, committed } = namedCheckSchemas;
const stateCheckSchema = z.union([
  z.object({ topic }),
  z.object({ records }),
  z.object({ setting }),
  z.object({ committed }),
]);

/** A named check that a classroom server can repeat on the class's cluster. */
export type StateCheck = z.infer<typeof stateCheckSchema>;
/** The checks of the steps that a classroom server verifies, by `<lesson>#<step>`. */
export type VerifiedSteps = Readonly<Record<string, readonly StateCheck[]>>;

/**
 * Returns a step's checks if all of them read topics and groups that only the learner can change. Otherwise returns
 * undefined, because the state of a shared topic proves nothing about one learner. Leaves out checks with `onlyInLab`.
 */
export function stateChecksOf(checks: readonly object[]): readonly StateCheck[] | undefined {
  const repeated = checks.filter((check) => !('onlyInLab' in check && check.onlyInLab));
  const { data } = z.array(stateCheckSchema).min(1).safeParse(repeated);
  return data?.every((check) => subjectOf(check).startsWith('$ME-')) ? data : undefined;
}

function subjectOf(check: StateCheck): string {
  if ('topic' in check) return check.topic.name;
  if ('committed' in check) return check.committed.group;
  return 'records' in check ? check.records.topic : check.setting.topic;
}
