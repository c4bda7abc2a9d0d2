import type { ClassEvent, LearnerState } from '../core/class-event.ts';
import {
  withChange,
  withMarks,
  withoutSubmission,
  withRecheck,
} from '../work/submission-changes.ts';
import { adopt } from '../work/transferred-work.ts';
import type { Assignment, MarksChoice, StoredBlob } from '../work/work-schemas.ts';
import { joinWork } from './join-work.ts';

/** A browser reports its own progress, so every list has a limit. */
const passedMax = 500;
const failuresMax = 200;
const checkIdsMax = 64;
/** A further sign-in signs out the oldest browser. */
const devicesMax = 20;

type LearnerEvent = Extract<ClassEvent, { readonly learner: string }>;
type WorkEvent = Extract<
  ClassEvent,
  { readonly type: 'saved' | 'submitted' | 'rechecked' | 'withdrawn' | 'imported' }
>;
type TokenEvent = Extract<ClassEvent, { readonly type: 'signed-in' | 'signed-out' | 'code-reset' }>;

/** The learners of a class, computed from its events. Only `replay` changes them. */
export class Learners {
  readonly #byId = new Map<string, LearnerState>();
  readonly #idByToken = new Map<string, string>();
  /** The time of the latest event. It dates a Show me that an earlier release has stored without a time. */
  #latestMs = 0;

  get size(): number {
    return this.#byId.size;
  }

  get all(): Iterable<Readonly<LearnerState>> {
    return this.#byId.values();
  }

  get(id: string): Readonly<LearnerState> | undefined {
    return this.#byId.get(id);
  }

  /** The learners who are not removed. */
  get present(): readonly Readonly<LearnerState>[] {
    return [...this.all].filter(({ isRemoved }) => !isRemoved);
  }

  /** Returns undefined for the token of a removed learner. */
  byTokenHash(tokenHash: string): Readonly<LearnerState> | undefined {
    const learner = this.#byId.get(this.#idByToken.get(tokenHash) ?? '');
    return learner?.isRemoved === true ? undefined : learner;
  }

  isTokenOfMoved(tokenHash: string): boolean {
    return this.#byId.get(this.#idByToken.get(tokenHash) ?? '')?.isMoved === true;
  }

  /** Adds a learner, or replaces the state of a known learner. */
  put(state: LearnerState): void {
    const old = this.#byId.get(state.id);
    if (old !== undefined) this.#forgetTokens(old);
    this.#byId.set(state.id, state);
    this.#latestMs = Math.max(this.#latestMs, state.seenAtMs);
    for (const hash of tokenHashesOf(state)) this.#idByToken.set(hash, state.id);
  }

  #forgetTokens(learner: LearnerState): void {
    for (const hash of tokenHashesOf(learner)) this.#idByToken.delete(hash);
  }

  replay(event: LearnerEvent): void {
    if (event.type === 'joined' || event.type === 'enrolled') {
      this.put(event.type === 'joined' ? newLearner(event) : enrolledLearner(event));
      return;
    }
    // An event can arrive after its learner has left. Ignore it then.
    const learner = this.#byId.get(event.learner);
    if (learner === undefined || !takeOnce(learner, event)) return;
    if ('atMs' in event) learner.seenAtMs = event.atMs ?? learner.seenAtMs;
    this.#latestMs = Math.max(this.#latestMs, learner.seenAtMs);
    switch (event.type) {
      case 'left':
        this.#byId.delete(learner.id);
        this.#forgetTokens(learner);
        return;
      case 'signed-in':
      case 'signed-out':
      case 'code-reset':
        this.put({ ...learner, ...tokensAfter(learner, event) });
        return;
      case 'merged':
        merge(learner, this.get(event.from) ?? learner, event.mergedAtMs === undefined);
        return;
      case 'moved-in':
        joinWork(learner, event.state);
        return;
      case 'helped':
        help(learner, event.place, event.atMs ?? this.#latestMs);
        return;
      case 'saved':
      case 'submitted':
      case 'rechecked':
      case 'withdrawn':
      case 'imported':
        changeWork(learner, event);
        return;
      default:
        change(learner, event);
    }
  }

  forgetAssignment(id: string): void {
    for (const learner of this.#byId.values()) {
      const { [id]: _, ...others } = learner.submissions;
      learner.submissions = others;
    }
  }

  adoptTransferredWork(assignment: Assignment): void {
    for (const learner of this.#byId.values())
      learner.submissions = adopt(learner.submissions, assignment);
  }

  changeMarks(assignment: string, choice: MarksChoice, factor: number): void {
    for (const { submissions } of this.#byId.values()) {
      const submission = submissions[assignment];
      if (submission) submissions[assignment] = withMarks(submission, choice, factor);
    }
  }

  /** Gives a hint to one learner, or to all. */
  hint({ learner: id, hint }: ClassEvent & { readonly type: 'hinted' }): void {
    for (const learner of this.#byId.values()) {
      if (id === null || id === learner.id) learner.hint = hint;
    }
  }
}

/** Returns the learner's edited files and submissions. */
export function blobsOf({ saved, submissions }: LearnerState): readonly StoredBlob[] {
  const submitted = Object.values(submissions).flatMap(({ handIn }) => handIn?.blob ?? []);
  return [...Object.values(saved), ...submitted];
}

function merge(learner: LearnerState, from: LearnerState, isOfEarlierRelease: boolean): void {
  const own = { ...learner.submissions };
  const forgiven = joinWork(learner, from);
  if (!isOfEarlierRelease) {
    learner.isEnrolled ||= from.isEnrolled;
    return;
  }
  learner.wronglyHelped = [...(learner.wronglyHelped ?? []), ...forgiven];
  // That release let each field of the learner's submission replace the duplicate's.
  for (const [id, other] of Object.entries(from.submissions)) {
    const joined = learner.submissions[id] ?? {};
    learner.submissions[id] = withChange(joined, { ...other, ...own[id] });
  }
}

function changeWork(learner: LearnerState, event: WorkEvent): void {
  if (event.type === 'saved') learner.saved[event.lesson] = event.blob;
  else if (event.type === 'imported') importResults(learner, event);
  else {
    const { submissions } = learner;
    const old = submissions[event.assignment] ?? {};
    if (event.type === 'submitted') submissions[event.assignment] = withChange(old, event.change);
    else if (event.type === 'rechecked') submissions[event.assignment] = withRecheck(old, event);
    else submissions[event.assignment] = withoutSubmission(old, event.atMs);
  }
}

/** A file's results count like a duplicate's in a merge, so it does not matter when the file is imported. */
function importResults(
  learner: LearnerState,
  { passed, helped, savedAtMs, isMerged }: ClassEvent & { readonly type: 'imported' },
): void {
  const blank = { passed: [], passedAtMs: {}, helped: [], helpedAtMs: {}, submissions: {} };
  const target = isMerged ? { ...learner, ...blank } : learner;
  for (const stepKey of helped) help(target, stepKey, savedAtMs);
  for (const stepKey of passed) pass(target, stepKey, savedAtMs);
  if (isMerged) joinWork(learner, target);
}

function pass({ passed, passedAtMs }: LearnerState, stepKey: string, atMs: number): void {
  if (passed.includes(stepKey) || passedMax <= passed.length) return;
  passed.push(stepKey);
  passedAtMs[stepKey] = atMs;
}

function tokenHashesOf({ tokenHash, deviceHashes }: LearnerState): readonly string[] {
  return [tokenHash, ...deviceHashes].filter((hash) => hash !== '');
}

function tokensAfter(
  { tokenHash, deviceHashes, codeEpoch }: LearnerState,
  event: TokenEvent,
): Partial<LearnerState> {
  switch (event.type) {
    case 'signed-in':
      return { deviceHashes: [...deviceHashes, event.tokenHash].slice(-devicesMax) };
    case 'signed-out':
      if (tokenHash === event.tokenHash) return { tokenHash: '' };
      return { deviceHashes: deviceHashes.filter((hash) => hash !== event.tokenHash) };
    case 'code-reset':
      return { tokenHash: '', deviceHashes: [], codeEpoch: codeEpoch + 1, restoredCode: undefined };
  }
}

/** Remembers the event's id. Returns false if the browser has repeated its message. */
function takeOnce(learner: LearnerState, event: LearnerEvent): boolean {
  if (!('id' in event) || event.id === undefined) return true;
  if (learner.checkIds.includes(event.id)) return false;
  learner.checkIds = [...learner.checkIds, event.id].slice(-checkIdsMax);
  return true;
}

function enrolledLearner(event: ClassEvent & { readonly type: 'enrolled' }): LearnerState {
  const { name, number } = event;
  const learner = newLearner({ ...event, type: 'joined', tokenHash: '', isWaiting: false });
  // A stem with a blank gets a random suffix, so two people with one name have different users.
  return { ...learner, number, isEnrolled: true, userStem: `${name} ${number}` };
}

function newLearner(event: ClassEvent & { readonly type: 'joined' }): LearnerState {
  const { learner: id, name, tokenHash, isWaiting, atMs } = event;
  return {
    id,
    name,
    tokenHash,
    deviceHashes: [],
    codeEpoch: 0,
    number: '',
    isEnrolled: false,
    isRemoved: false,
    isWaiting,
    seenAtMs: atMs,
    lesson: null,
    step: null,
    atStepSinceMs: atMs,
    passed: [],
    passedAtMs: {},
    saved: {},
    submissions: {},
    verified: [],
    helped: [],
    failure: null,
    failures: [],
    question: null,
    hint: null,
    checkIds: [],
    vote: null,
  };
}

function change(
  learner: LearnerState,
  event: Exclude<
    LearnerEvent,
    | TokenEvent
    | { readonly type: 'joined' | 'enrolled' | 'left' | 'merged' | 'moved-in' | 'helped' }
    | WorkEvent
  >,
): void {
  switch (event.type) {
    case 'launched':
      learner.platformUser = event.platformUser;
      return;
    case 'admitted':
      learner.isWaiting = false;
      return;
    case 'removed':
      learner.isRemoved = event.isRemoved;
      learner.isMoved = event.isMoved;
      return;
    case 'renamed':
      learner.userStem ??= learner.name;
      learner.name = event.name;
      learner.number = event.number;
      return;
    case 'moved':
      if (learner.lesson === event.lesson && learner.step === event.step) return;
      learner.lesson = event.lesson;
      learner.step = event.step;
      learner.atStepSinceMs = event.atMs;
      return;
    case 'checked':
      check(learner, event);
      return;
    case 'verified':
      learner.verified = [...new Set([...learner.verified, event.place])];
      return;
    case 'asked':
      learner.question = { text: event.question, askedAtMs: event.atMs, claimedBy: null };
      return;
    case 'claimed':
      if (learner.question !== null) learner.question.claimedBy = event.by;
      return;
    case 'resolved':
      learner.question = null;
      return;
    case 'confirmed':
      if (learner.hint?.id !== event.hint) return;
      learner.hint = { ...learner.hint, isAccepted: event.isAccepted };
      return;
    case 'voted':
      learner.vote = { poll: event.poll, choice: event.choice };
      return;
  }
}

/** Looking at the solution of a step that is already passed changes nothing. */
function help(learner: LearnerState, stepKey: string, atMs: number): void {
  const { passed, helped } = learner;
  if (passed.includes(stepKey) || helped.includes(stepKey) || passedMax <= helped.length) return;
  helped.push(stepKey);
  learner.helpedAtMs = { ...learner.helpedAtMs, [stepKey]: atMs };
}

function check(learner: LearnerState, event: ClassEvent & { readonly type: 'checked' }): void {
  const { lesson, step, passed, found, expected } = event;
  const place = `${lesson}#${step}`;
  if (passed) {
    learner.failure = null;
    pass(learner, place, event.atMs);
    return;
  }
  const isSameStep = learner.failure?.lesson === lesson && learner.failure.step === step;
  const count = isSameStep ? (learner.failure?.count ?? 0) + 1 : 1;
  learner.failure = { lesson, step, found, expected, count };
  const known = learner.failures.find((each) => each.place === place);
  if (known !== undefined) {
    known.count += 1;
    known.found = found;
  } else if (learner.failures.length < failuresMax) {
    learner.failures.push({ place, count: 1, found });
  }
}
