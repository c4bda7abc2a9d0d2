import type { TimelineSubject } from '../../../course/model/panes.ts';
import type { Arrow, Gap, Subject } from './arrow.ts';
import type { Recording } from './recording.ts';

/** A row of the sequence diagram, and a position of the slider. */
export type Step = { readonly key: string; readonly atMs: number } & (
  | { readonly kind: 'arrow'; readonly arrow: Arrow }
  | { readonly kind: 'gap'; readonly gap: Gap }
  /** A quiet time. Its moment is its end. */
  | { readonly kind: 'fold'; readonly durationMs: number; readonly count: number }
);

export const unfoldedSubjects: readonly Subject[] = [
  'writes',
  'reads',
  'groups',
  'quorum',
  'transactions',
  'other',
];
const foldedFromMs = 400;

/** Returns the arrows on a subject, with the gaps and the quiet times between them. */
export function stepsOf(recording: Recording, subject: TimelineSubject): readonly Step[] {
  const subjects = subject === 'all' ? unfoldedSubjects : [subject];
  const frames = recording.arrowsOf(subjects).filter(({ side }) => side !== 'exit');
  const events = [
    ...recording
      .gapsOf(subjects)
      .map(
        (gap): Step => ({ kind: 'gap', key: `${gap.reason} ${gap.fromMs}`, atMs: gap.fromMs, gap }),
      ),
    ...[...frames, ...exitsBeside(frames, recording)].map(
      (arrow): Step => ({ kind: 'arrow', key: `${arrow.id}`, atMs: arrow.atMs, arrow }),
    ),
  ].sort((a, b) => a.atMs - b.atMs);
  return events.flatMap((step, at): Step[] => {
    const before = events[at - 1];
    const durationMs = step.atMs - (before?.atMs ?? 0);
    if (before?.kind !== 'arrow' || durationMs < foldedFromMs) return [step];
    const count = recording.routineBetween(before.atMs, step.atMs);
    return [
      { kind: 'fold', key: `before ${step.key}`, atMs: step.atMs - 1, durationMs, count },
      step,
    ];
  });
}

/** The exit of a server matters to each subject, and that of a client only to its group or transaction. */
function exitsBeside(frames: readonly Arrow[], recording: Recording): readonly Arrow[] {
  const withState = frames.filter(
    ({ subject }) => subject === 'groups' || subject === 'transactions',
  );
  const lanes = new Map(withState.map(({ from }) => [from.id, from]));
  return recording.arrowsOf(['quorum', 'other']).flatMap((arrow) => {
    const lane = arrow.from.isServer ? arrow.from : lanes.get(arrow.from.id);
    return arrow.side === 'exit' && lane !== undefined ? [{ ...arrow, from: lane, to: lane }] : [];
  });
}
