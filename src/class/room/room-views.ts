import type { Grade } from '../grades/grade.ts';
import { gradesOf } from '../grades/grade-rules.ts';
import type {
  BoardView,
  ClassSummary,
  InstructorView,
  LearnerView,
  RoomView,
} from '../messages/server-messages.ts';
import { hashOf } from '../people/secrets.ts';
import { originsOf } from '../work/transferred-work.ts';
import type { Assignment } from '../work/work-schemas.ts';
import type { LearnerState } from './class-event.ts';
import { linkTokenFor } from './room-address.ts';
import type { RoomParts } from './room-parts.ts';

/** What browsers see of a room. */
export class RoomViews {
  readonly #room: RoomParts;

  constructor(room: RoomParts) {
    this.#room = room;
  }

  get linkToken(): string {
    return linkTokenFor(
      this.#room.ports.address.room,
      this.#room.options.ownerToken,
      this.#room.state.linkEpoch,
    );
  }

  launchKeyOf(assignment: string): string {
    return hashOf(`launch ${assignment} ${this.#room.options.instructorToken}`).slice(0, 32);
  }

  get summary(): ClassSummary {
    const { title, isArchived, learners } = this.#room.state;
    const { address, host } = this.#room.ports;
    return {
      room: address.room,
      classCount: host.classCount,
      title,
      isArchived,
      learnerCount: learners.present.length,
      platforms: this.#room.state.platforms,
      linkToken: this.linkToken,
    };
  }

  get room(): RoomView {
    const {
      title,
      isArchived,
      code = '',
      isLocked,
      hasCluster,
      settings,
      driver,
    } = this.#room.state;
    const seats = new Map<string, InstructorView>();
    for (const { member } of this.#room.members.with('instructor')) {
      if (member.role !== 'instructor') continue;
      const { seat, name, isAssistant } = member;
      seats.set(seat, { seat, name, ...(isAssistant && { isAssistant }) });
    }
    const instructors = [...seats.values()];
    const { brokers } = this.#room.ports.cluster;
    const retentionMs = Number.isFinite(this.#room.options.retentionMs)
      ? this.#room.options.retentionMs
      : null;
    const removed = [...this.#room.state.learners.all]
      .filter(({ isRemoved }) => isRemoved)
      .map(({ id, name, number, seenAtMs }) => ({ id, name, number, seenAtMs }));
    return {
      title,
      isArchived,
      assignments: [...this.#room.state.assignments.values()],
      timeZone: this.#room.state.zone?.name ?? null,
      launchKeys: Object.fromEntries(
        Array.from(this.#room.state.assignments.keys(), (id) => [id, this.launchKeyOf(id)]),
      ),
      code,
      isLocked,
      hasCluster,
      brokers,
      settings,
      driver,
      instructors,
      retentionMs,
      removed,
    };
  }

  /** Returns what the class sees. Learners see votes only when the poll has ended. */
  board(hasCounts: boolean): BoardView {
    const { announcement, lead, timerEndsAtMs, learners } = this.#room.state;
    return {
      nowMs: this.#room.ports.clock.nowMs(),
      announcement,
      lead,
      isLocked: this.#room.state.isLocked,
      isShowMeOff: this.#room.state.settings.isShowMeOff === true,
      timer: timerEndsAtMs === null ? null : { endsAtMs: timerEndsAtMs },
      poll: this.#room.state.pollView(hasCounts),
      shown: learners.get(this.#room.screens.shown ?? '')?.name ?? null,
    };
  }

  learner(id: string): LearnerView | undefined {
    const learner = this.#room.state.learners.get(id);
    if (learner === undefined || learner.isRemoved) return undefined;
    const { tokenHash, deviceHashes, codeEpoch, userStem, isRemoved, checkIds, vote, ...rest } =
      learner;
    const { restoredCode, passedAtMs, saved, submissions, platformUser, ...results } = rest;
    const { helpedAtMs, wronglyHelped, isMoved, ...shown } = results;
    const transferred = originsOf(learner).map((assignment) => ({
      assignment,
      points: this.#pointsIn(assignment, learner),
    }));
    const isOnline = this.#room.members.isOnline(id);
    return {
      ...shown,
      isOnline,
      grades: this.gradesOf(learner),
      ...(0 < transferred.length && { transferred }),
      personalCode: this.#room.codes.of(learner),
      ...this.#room.screens.consentsOf(id),
    };
  }

  #pointsIn(assignment: Assignment, learner: LearnerState): number {
    const { zone, launched } = this.#room.state;
    const graded = { assignments: new Map([[assignment.id, assignment]]), zone, launched };
    return gradesOf(learner, graded, this.#room.options.formerSteps)[0]?.points ?? 0;
  }

  gradesOf(learner: LearnerState): readonly Grade[] {
    return gradesOf(learner, this.#room.state, this.#room.options.formerSteps);
  }

  learners(): readonly LearnerView[] {
    return [...this.#room.state.learners.all].flatMap(({ id }) => this.learner(id) ?? []);
  }
}

/** Removes what a projector must not show. */
export function anonymous({ transferred, ...learner }: LearnerView): LearnerView {
  const failures = learner.failures.map((each) => ({ ...each, found: '' }));
  const failure = learner.failure === null ? null : { ...learner.failure, found: '', expected: '' };
  return {
    ...learner,
    name: '',
    number: '',
    personalCode: '',
    grades: [],
    question: null,
    hint: null,
    failure,
    failures,
  };
}
