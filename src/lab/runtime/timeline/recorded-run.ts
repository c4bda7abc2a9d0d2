import type { TimelineSubject } from '../../../course/model/panes.ts';
import type { PastState } from './past-state.ts';
import type { Step } from './steps.ts';

/** A part of a recording without its frames, for `<Timeline>` in a lesson's text. */
export interface RecordedRun {
  readonly subject: TimelineSubject;
  readonly steps: readonly Step[];
  /** By step. */
  readonly states: readonly (readonly PastState[])[];
}
