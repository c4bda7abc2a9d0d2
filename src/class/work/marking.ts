import type { HostedClass } from '../core/hosted-class.ts';
import { RejectedError } from '../messages/rejected-error.ts';
import { cleanDisplayName } from '../people/display-name.ts';
import { assignmentIn, type Message, submissionIn } from './assignments.ts';
import { learnerIn } from './saved-files.ts';
import { gradedVersionOf, submittedVersionsOf } from './versions.ts';

// What markers decide about a learner's work. Call each in the class's turn. Each rejects with RejectedError.

/** Stores points and a comment, unless the marker has not seen the newest. A page of an older release names no base. */
export async function mark(
  klass: HostedClass,
  message: Message<'grade'>,
  isAssistant: boolean,
): Promise<void> {
  const { learner, assignment, points, comment, base, by = '' } = message;
  const submission = submissionIn(klass, message);
  const { handIn = submission.handIn?.blob.id } = message;
  const isKnown = submittedVersionsOf(submission).some(({ blob }) => blob.id === handIn);
  const isStale = base !== undefined && base !== (submission.markVersion ?? 0);
  if (isStale || (handIn !== undefined && !isKnown)) throw new RejectedError('conflict');
  const atMs = klass.ports.clock.nowMs();
  const marker = { name: cleanDisplayName(by) ?? '', isAssistant, atMs, handIn };
  await klass.record({ type: 'marked', learner, assignment, points, comment, marker });
  klass.tell.about(learner);
}

export async function extend(klass: HostedClass, message: Message<'extend'>): Promise<void> {
  const { learner, assignment, dueAtMs } = message;
  submissionIn(klass, message);
  await klass.record({ type: 'submitted', learner, assignment, change: { extendedToMs: dueAtMs } });
  klass.tell.about(learner);
}

/** Accepts the times that the gradebook shows now. A result that arrives later needs a decision of its own. */
export async function acceptTimes(
  klass: HostedClass,
  { learner: chosen, assignment, isAccepted }: Message<'accept-times'>,
): Promise<void> {
  assignmentIn(klass, assignment);
  const learners = chosen === null ? klass.state.learners.present : [learnerIn(klass, chosen)];
  const changes = learners.map(async (learner) => {
    const grade = klass.views.gradesOf(learner).find((each) => each.assignment === assignment);
    if (grade?.delays === undefined) return;
    const times = isAccepted ? grade.delays.map(({ place, doneAtMs }) => [place, doneAtMs]) : [];
    const change = { acceptedAtMs: Object.fromEntries(times) };
    await klass.record({ type: 'submitted', learner: learner.id, assignment, change });
    klass.tell.grades(learner.id);
  });
  await Promise.all(changes);
  klass.tell.learners();
}

/** Stores the results of Re-check, if the submission that was run is still the one that is graded. */
export async function storeRecheck(klass: HostedClass, message: Message<'recheck'>): Promise<void> {
  const { learner, assignment, superseded = [] } = message;
  const version = gradedVersionOf(submissionIn(klass, message));
  if (version?.blob.id !== message.handIn) throw new RejectedError('conflict');
  const { steps } = assignmentIn(klass, assignment);
  const results = message.results.filter(({ place }) => steps.includes(place));
  await klass.record({
    type: 'rechecked',
    learner,
    assignment,
    results,
    superseded,
    submittedAtMs: version.atMs,
  });
  klass.tell.about(learner);
}
