// How a withdrawal takes back everything that an import has changed, with the marks and accepted times for its file.
import type { ClassEvent, LearnerState } from '../core/class-event.ts';
import type { StepFact } from '../grades/step-facts.ts';
import { importIdOf, removeFacts } from '../people/add-facts.ts';
import { asEarlier, type Rechecks, repairTimeOf, withoutMarkOf } from './submission-changes.ts';
import { gradedVersionOf, submittedVersionsOf } from './versions.ts';
import type { BeforeImport, Submission, SubmittedVersion } from './work-schemas.ts';

type Withdrawal = Extract<ClassEvent, { readonly type: 'import-withdrawn' }>;

export function stateBeforeImport(submission: Submission): BeforeImport {
  const { handIn, chosenHandIn, resentAtMs, wasRechecked, rechecks, unchecked } = submission;
  const { isMarkOld, markVersion } = submission;
  return withoutUndefined({
    ...{ handIn: handIn?.blob.id, chosenHandIn, resentAtMs, wasRechecked, rechecks, unchecked },
    ...{ isMarkOld, markVersion },
  });
}

export function withdrawImport(learner: LearnerState, event: Withdrawal): void {
  const versions = submittedVersionsOf(learner.submissions[event.assignment] ?? {});
  const version = versions.find(({ blob }) => blob.id === event.handIn);
  if (version === undefined) return;
  const timesBefore = doneTimesOf(learner);
  const lost = removeFacts(learner, event.steps, (fact) => hasBrought(version, fact));
  learner.withdrawnSteps = [...new Set([...(learner.withdrawnSteps ?? []), ...lost])];
  const timesLeft = doneTimesOf(learner);
  dropAcceptedTimes(learner, (atMs) => timesBefore.has(atMs) && !timesLeft.has(atMs));
  const { [event.assignment]: submission = {}, ...others } = learner.submissions;
  const rest = withoutMarkOf(withoutVersion(submission, version, event.fallback), version);
  learner.submissions =
    Object.keys(rest).length === 0 ? others : { ...learner.submissions, [event.assignment]: rest };
}

/** Returns the times of all passes on the learner's clock. */
function doneTimesOf({ facts }: LearnerState): ReadonlySet<number> {
  const passes = Object.values(facts).flatMap((own) =>
    own.filter((fact) => fact.kind === 'passed'),
  );
  return new Set(passes.map(({ atMs, doneAtMs = atMs }) => doneAtMs));
}

/** An accepted time also excuses every pass that was done before it, so it has to go with its own pass. */
function dropAcceptedTimes(learner: LearnerState, isDropped: (atMs: number) => boolean): void {
  for (const [id, submission] of Object.entries(learner.submissions)) {
    if (submission.acceptedAtMs === undefined) continue;
    const steps = Object.entries(submission.acceptedAtMs).map(([place, times]) => [
      place,
      times.filter((atMs) => !isDropped(atMs)),
    ]);
    const acceptedAtMs = Object.fromEntries(steps);
    learner.submissions = { ...learner.submissions, [id]: { ...submission, acceptedAtMs } };
  }
}

/** A file's pass counts as received when the file was saved. Without an id, its use of solutions cannot be told apart. */
function hasBrought({ importId, atMs }: SubmittedVersion, fact: StepFact): boolean {
  if (importIdOf(fact) !== importId) return false;
  return importId !== undefined || (fact.kind === 'passed' && fact.receivedAtMs === atMs);
}

function withoutVersion(
  submission: Submission,
  version: SubmittedVersion,
  fallback: string | null,
): Submission {
  const versions = submittedVersionsOf(submission)
    .filter((each) => each !== version)
    .map((each) => asIfNeverImported(each, version));
  const isCurrent = submission.handIn === version;
  const currentId = isCurrent ? fallback : submission.handIn?.blob.id;
  const handIn = versions.find(({ blob }) => blob.id === currentId);
  const earlierHandIns = versions.filter((each) => each !== handIn);
  const restored = { ...submission, ...judgementWithout(submission, version, fallback) };
  const isChosen = earlierHandIns.some(({ blob }) => blob.id === restored.chosenHandIn);
  return withoutUndefined({
    ...restored,
    handIn,
    earlierHandIns: earlierHandIns.length > 0 ? earlierHandIns : undefined,
    chosenHandIn: isChosen ? restored.chosenHandIn : undefined,
  });
}

/** Returns the results of Re-check and the state of the mark. */
function judgementWithout(
  submission: Submission,
  version: SubmittedVersion,
  fallback: string | null,
): Submission {
  const before = version.beforeImport ?? {};
  const isGraded = gradedVersionOf(submission) === version;
  // Without an id, the results that are not earlier ones are those of this import.
  const results = Object.entries(submission.rechecks ?? {}).filter(
    ([, { isEarlier }]) => version.importId !== undefined || !isGraded || isEarlier,
  );
  const rechecks = rechecksWithout(Object.fromEntries(results), version);
  const hasResults = Object.keys(rechecks).length > 0;
  const judgement = {
    rechecks: hasResults ? rechecks : undefined,
    wasRechecked: hasResults ? submission.wasRechecked : before.wasRechecked,
    ...(isGraded && { unchecked: undefined }),
  };
  const isRemarked = submission.markVersion !== before.markVersion;
  if (submission.handIn !== version || (before.handIn ?? null) !== fallback) return judgement;
  const { chosenHandIn, resentAtMs, unchecked, wasRechecked, isMarkOld } = before;
  return {
    ...judgement,
    resentAtMs,
    ...(!isRemarked && { isMarkOld }),
    ...(isGraded &&
      version.beforeImport && { chosenHandIn, rechecks: before.rechecks, unchecked, wasRechecked }),
  };
}

/** Puts the results from before the import in the place of its own. */
function rechecksWithout(
  rechecks: Rechecks,
  { importId, beforeImport }: SubmittedVersion,
): Rechecks {
  if (importId === undefined) return rechecks;
  const before = asEarlier(beforeImport?.rechecks ?? {});
  const entries = Object.entries(rechecks).flatMap(([stepKey, result]) => {
    if (result.importId === importId) return before[stepKey] ? [[stepKey, before[stepKey]]] : [];
    if (result.repairs !== importId) return [[stepKey, result]];
    const { repairs, ...rest } = result;
    return [[stepKey, { ...rest, repairedAtMs: repairTimeOf(before[stepKey], rest.repairedAtMs) }]];
  });
  return Object.fromEntries(entries);
}

/** A later import remembers a state that includes the withdrawn one. */
function asIfNeverImported(
  version: SubmittedVersion,
  withdrawn: SubmittedVersion,
): SubmittedVersion {
  const { beforeImport: before } = version;
  if (before === undefined) return version;
  if (before.handIn === withdrawn.blob.id && before.chosenHandIn === undefined)
    return { ...version, beforeImport: withdrawn.beforeImport };
  const rechecks = before.rechecks && rechecksWithout(before.rechecks, withdrawn);
  return { ...version, beforeImport: withoutUndefined({ ...before, rechecks }) };
}

function withoutUndefined<Fields extends object>(fields: Fields): Fields {
  return Object.fromEntries(
    Object.entries(fields).filter(([, each]) => each !== undefined),
  ) as Fields;
}
