import type { Disposable } from '../../base/disposable.ts';
import { toHex } from '../../base/hex.ts';
import type { Grade } from '../grades/grade.ts';
import { forLearner, gradesOf } from '../grades/grade-rules.ts';
import { RejectedError } from '../messages/rejected-error.ts';
import type {
  BoardView,
  ClassSummary,
  InstructorView,
  LearnerView,
  RoomView,
} from '../messages/server-messages.ts';
import { blobsOf } from '../people/learners.ts';
import { Members, serviceRestart } from '../people/members.ts';
import { RateLimit } from '../people/rate-limit.ts';
import { hashOf, PersonalCodes } from '../people/secrets.ts';
import { shareTexts } from '../people/share-texts.ts';
import type { StoredBlob } from '../work/work-schemas.ts';
import type { ClassEvent, LearnerState } from './class-event.ts';
import { linkTokenFor, newCodeFor, roomOfCode, tokenFor } from './room-address.ts';
import type { RoomOptions, RoomPorts } from './room-ports.ts';
import { RoomState } from './room-state.ts';
import { Screens } from './screens.ts';

/** How long the event log may still hold the events of learners who have left. One rewrite serves all of them. */
const forgetAfterMs = 60_000;

/** Returns the number of events above which the log is rewritten. A new leader reads all of them while the class waits. */
function eventsMax(learnerCount: number): number {
  return 1_000 + 20 * learnerCount;
}

/** A class: its state, its connections, and how changes reach them. */
export class Room {
  readonly ports: RoomPorts;
  readonly state = new RoomState();
  readonly members = new Members();
  readonly screens: Screens;
  readonly options: RoomOptions;
  readonly codes: PersonalCodes;
  /** Called when a learner's grades may have changed. */
  onGrades: (learner: string) => void = () => undefined;
  #turn: Promise<unknown> = Promise.resolve();
  /** Events that are on their way to the log. */
  readonly #recording = new Set<Promise<void>>();
  /** The steps that are being verified, as `<learner> <place>`. */
  readonly #verifying = new Set<string>();
  /** The number of events that were read or stored since the last rewrite. */
  #eventCount = 0;
  readonly #fileLimits = new Map<string, RateLimit>();
  #restarting: Promise<void> | undefined;
  #forgetting: Disposable | undefined;

  constructor(ports: RoomPorts, options: RoomOptions) {
    this.options = options;
    this.codes = new PersonalCodes(ports.address.room, options.instructorToken);
    this.ports = ports;
    this.screens = new Screens(ports.clock, this.members);
  }

  /** Reads the event log. Forgets learners who were last active before `oldestMs`. */
  async open(oldestMs: number): Promise<void> {
    let hasLeavers = false;
    const texts = new Map<string, string>();
    for await (const event of this.ports.log.read()) {
      if (event.type === 'left') hasLeavers = true;
      if (event.type === 'learner') shareTexts(event.state, texts);
      this.state.replay(event);
      this.#eventCount += 1;
    }
    const expired = [...this.state.learners.all].filter(({ seenAtMs }) => seenAtMs < oldestMs);
    for (const { id } of expired) this.state.replay({ type: 'left', learner: id });
    if (hasLeavers || 0 < expired.length) await this.#rewriteLog();
    await this.dropUnused(expired.flatMap(blobsOf));
    // The code expires with the last learner.
    if (0 < expired.length && this.state.learners.size === 0) await this.rotateCode();
    const { room, roomCount } = this.ports.address;
    const { code } = this.state;
    if (code === undefined || roomOfCode(code, roomCount) !== room) await this.rotateCode();
    // The class does not wait for its brokers.
    if (this.state.hasCluster) this.#reopenCluster().catch(() => undefined);
  }

  async openCluster(): Promise<void> {
    await this.ports.cluster.open(
      () => this.state.learners.all,
      (learner, exceededMb) => this.members.tellLearner(learner, { type: 'disk', exceededMb }),
    );
  }

  /** A cluster that does not start must not keep the class closed. The instructor can try again. */
  async #reopenCluster(): Promise<void> {
    try {
      await this.openCluster();
    } catch {
      await this.record({ type: 'cluster', isOpen: false });
    }
    this.tellRoom();
  }

  /** Marks a step as verified if the class's cluster shows its result. */
  async verify(id: string, place: string): Promise<void> {
    const learner = this.state.learners.get(id);
    const key = `${id} ${place}`;
    if (learner === undefined || learner.verified.includes(place) || this.#verifying.has(key))
      return;
    this.#verifying.add(key);
    try {
      if (!(await this.ports.cluster.verify(learner, place))) return;
      await this.record({ type: 'verified', learner: id, place });
      this.tellAbout(id);
    } finally {
      this.#verifying.delete(key);
    }
  }

  /** Stores an event, then changes the state. In the other order, a crash could undo what users have already seen. */
  async record(event: ClassEvent): Promise<void> {
    while (this.#restarting !== undefined) await this.#restarting;
    const recorded = this.ports.log.append(event).then(() => this.state.replay(event));
    this.#recording.add(recorded);
    try {
      await recorded;
    } finally {
      this.#recording.delete(recorded);
    }
    this.#eventCount += 1;
    if (eventsMax(this.state.learners.size) < this.#eventCount) {
      this.#rewriteLog().catch(() => undefined);
    }
  }

  /** Runs changes one after another. For a change that first checks the state, such as whether a number is taken. */
  inTurn<T>(change: () => Promise<T>): Promise<T> {
    const done = this.#turn.then(change);
    this.#turn = done.catch(() => undefined);
    return done;
  }

  /** Deletes these files unless a learner still has them. After a merge, two learners have the same. */
  async dropUnused(blobs: readonly StoredBlob[]): Promise<void> {
    if (blobs.length === 0) return;
    const unused = new Map(blobs.map((blob) => [blob.id, blob]));
    for (const learner of this.state.learners.all) {
      for (const { id } of blobsOf(learner)) unused.delete(id);
    }
    await Promise.all(Array.from(unused.values(), (blob) => this.ports.blobs.delete(blob)));
  }

  /** Limits a learner to 8 MiB of files at once, and then 16 KiB a second. Throws RejectedError. */
  spendOnFiles(learner: string, bytes: number): void {
    const limit =
      this.#fileLimits.get(learner) ??
      new RateLimit(this.ports.clock, { perSecond: 16_384, burst: 8_388_608 });
    this.#fileLimits.set(learner, limit);
    if (!limit.take(Math.max(4_096, bytes))) throw new RejectedError('too-fast');
  }

  /** Within a minute, rewrites the event log from the state. Learners who have left are then no longer in it. */
  rewriteSoon(): void {
    // All rooms ask at the start and every hour. Their rewrites together would need much memory.
    const delayMs = forgetAfterMs - (this.ports.address.room % 25) * 2_000;
    this.#forgetting ??= this.ports.scheduler.after(delayMs, () => {
      this.#forgetting = undefined;
      // If it fails, the next start of the class does it.
      this.#rewriteLog().catch(() => undefined);
    });
  }

  /** Ends the timers and all connections. */
  close(): void {
    this.#forgetting?.dispose();
    this.members.closeAll(serviceRestart, 'the class continues in a moment');
  }

  /** New events wait until the log is written. */
  async #rewriteLog(): Promise<void> {
    this.#eventCount = 0;
    while (this.#restarting !== undefined) await this.#restarting;
    this.#restarting = Promise.allSettled(this.#recording).then(() =>
      this.ports.log.restart(this.state.events()),
    );
    try {
      await this.#restarting;
    } finally {
      this.#restarting = undefined;
    }
  }

  async rotateCode(): Promise<void> {
    const { random, address } = this.ports;
    await this.record({ type: 'code-changed', code: newCodeFor(random, address) });
    this.members.tell('observer', { type: 'code', code: this.state.code ?? '' });
  }

  /** Returns 128 random bits in hex. */
  newId(): string {
    return toHex(this.ports.random.bytes(16));
  }

  /** Returns the secret with which a learner comes back. It leads to this room. */
  newToken(): string {
    return tokenFor(this.ports.address.room, this.newId());
  }

  get linkToken(): string {
    return linkTokenFor(this.ports.address.room, this.options.ownerToken, this.state.linkEpoch);
  }

  launchKeyOf(assignment: string): string {
    return hashOf(`launch ${assignment} ${this.options.instructorToken}`).slice(0, 32);
  }

  get summary(): ClassSummary {
    const { title, isArchived, learners } = this.state;
    const { address, host } = this.ports;
    return {
      room: address.room,
      classCount: host.classCount,
      title,
      isArchived,
      learnerCount: learners.present.length,
      platforms: this.state.platforms,
      linkToken: this.linkToken,
    };
  }

  get view(): RoomView {
    const { title, isArchived, code = '', isLocked, hasCluster, settings, driver } = this.state;
    const seats = new Map<string, InstructorView>();
    for (const { member } of this.members.with('instructor')) {
      if (member.role !== 'instructor') continue;
      const { seat, name, isAssistant } = member;
      seats.set(seat, { seat, name, ...(isAssistant && { isAssistant }) });
    }
    const instructors = [...seats.values()];
    const { brokers } = this.ports.cluster;
    const retentionMs = Number.isFinite(this.options.retentionMs) ? this.options.retentionMs : null;
    const removed = [...this.state.learners.all]
      .filter(({ isRemoved }) => isRemoved)
      .map(({ id, name, number }) => ({ id, name, number }));
    return {
      title,
      isArchived,
      assignments: [...this.state.assignments.values()],
      timeZone: this.state.zone?.name ?? null,
      launchKeys: Object.fromEntries(
        Array.from(this.state.assignments.keys(), (id) => [id, this.launchKeyOf(id)]),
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
    const { announcement, lead, timerEndsAtMs, learners } = this.state;
    return {
      nowMs: this.ports.clock.nowMs(),
      announcement,
      lead,
      isLocked: this.state.isLocked,
      isShowMeOff: this.state.settings.isShowMeOff === true,
      timer: timerEndsAtMs === null ? null : { endsAtMs: timerEndsAtMs },
      poll: this.state.pollView(hasCounts),
      shown: learners.get(this.screens.shown ?? '')?.name ?? null,
    };
  }

  learnerView(id: string): LearnerView | undefined {
    const learner = this.state.learners.get(id);
    if (learner === undefined || learner.isRemoved) return undefined;
    const { tokenHash, deviceHashes, codeEpoch, userStem, isRemoved, checkIds, vote, ...rest } =
      learner;
    const { restoredCode, passedAtMs, saved, submissions, platformUser, ...results } = rest;
    const { helpedAtMs, wronglyHelped, ...shown } = results;
    const isOnline = this.members.isOnline(id);
    return {
      ...shown,
      isOnline,
      grades: this.gradesOf(learner),
      personalCode: this.codes.of(learner),
      ...this.screens.consentsOf(id),
    };
  }

  gradesOf(learner: LearnerState): readonly Grade[] {
    return gradesOf(learner, this.state, this.options.formerSteps);
  }

  tellGrades(id: string): void {
    const learner = this.state.learners.get(id);
    if (learner?.isWaiting !== false || this.state.assignments.size === 0) return;
    this.onGrades(id);
    if (!this.members.isOnline(id)) return;
    const grades = this.gradesOf(learner).flatMap((grade) => {
      const assignment = this.state.assignments.get(grade.assignment);
      return assignment ? forLearner(grade, assignment) : [];
    });
    this.members.tellLearner(id, { type: 'grades', grades });
  }

  learnerViews(): readonly LearnerView[] {
    return [...this.state.learners.all].flatMap(({ id }) => this.learnerView(id) ?? []);
  }

  /** Sends a learner's new state to instructors and projectors. */
  tellAbout(id: string): void {
    const learner = this.learnerView(id);
    if (learner === undefined) return;
    this.members.tell('instructor', { type: 'learner', learner });
    this.members.tell('observer', { type: 'learner', learner: anonymous(learner) });
    this.tellGrades(id);
  }

  tellRoom(): void {
    this.members.tell('instructor', { type: 'room', room: this.view });
    this.members.tell('owner', { type: 'owning', summary: this.summary });
  }

  tellBoard(): void {
    this.members.tell('learner', { type: 'board', board: this.board(false) });
    this.tellCounts();
  }

  /** Sends the board with the votes to instructors and projectors. */
  tellCounts(): void {
    const board = this.board(true);
    for (const role of ['instructor', 'observer'] as const) {
      this.members.tell(role, { type: 'board', board });
    }
  }
}

/** Removes what a projector must not show. */
export function anonymous(learner: LearnerView): LearnerView {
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
