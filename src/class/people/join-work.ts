import type { LearnerState } from '../room/class-event.ts';
import { joinSubmissions } from '../work/submission-changes.ts';

/**
 * Adds the work of `from` to `learner`, as if one person had done both. Where both have files, those of `learner`
 * stay. Returns the steps whose Show me does not count, because the other one had already passed them.
 */
export function joinWork(learner: LearnerState, from: LearnerState): readonly string[] {
  const both = [learner, from];
  const helpedAtMs: Record<string, number> = {};
  const forgiven: string[] = [];
  for (const place of new Set([...learner.helped, ...from.helped])) {
    const shownAtMs = Math.min(...both.map((each) => whenShown(each, place)));
    if (both.some((each) => whenPassedAlone(each, place) <= shownAtMs)) forgiven.push(place);
    else helpedAtMs[place] = shownAtMs;
  }
  learner.helped = Object.keys(helpedAtMs);
  learner.helpedAtMs = helpedAtMs;
  const passed = [...new Set([...learner.passed, ...from.passed])];
  learner.passedAtMs = Object.fromEntries(
    passed.map((place) => [place, Math.min(...both.map((each) => whenPassed(each, place)))]),
  );
  learner.passed = passed;
  learner.verified = [...new Set([...learner.verified, ...from.verified])];
  learner.seenAtMs = Math.max(learner.seenAtMs, from.seenAtMs);
  learner.platformUser ??= from.platformUser;
  learner.saved = { ...from.saved, ...learner.saved };
  for (const [id, submission] of Object.entries(from.submissions)) {
    learner.submissions[id] = joinSubmissions(learner.submissions[id] ?? {}, submission);
  }
  return forgiven;
}

const never = Number.POSITIVE_INFINITY;

function whenPassed({ passed, passedAtMs }: LearnerState, place: string): number {
  return passed.includes(place) ? (passedAtMs[place] ?? 0) : never;
}

function whenPassedAlone(learner: LearnerState, place: string): number {
  return learner.helped.includes(place) ? never : whenPassed(learner, place);
}

/** Without a recorded time, takes the latest one that is likely. */
function whenShown(learner: LearnerState, place: string): number {
  if (!learner.helped.includes(place)) return never;
  return learner.helpedAtMs?.[place] ?? learner.passedAtMs[place] ?? learner.seenAtMs;
}
