import { type CodeLanguage, isInJava } from '../model/java-lab.ts';
import type { Step } from '../model/lesson.ts';
import {
  type FileId,
  type FileWrite,
  hashOfBytes,
  isLessons,
  type ListedFile,
} from '../model/machine-files.ts';
import { FileHistory } from './file-history.ts';
import { isPersonal, isProgram } from './file-rule.ts';
import { Declined, HelpFailed, type Obstacle } from './help-errors.ts';
import { type FileFacts, type Hashes, type LabState, newLab, type Version } from './lab-state.ts';
import { bytesIn, dependsOnLanguage } from './lesson-texts.ts';
import type { CheckpointDetails, LabPorts, Lesson, Machines, Question } from './ports.ts';

/** The machines that run now, and their state. Every change of that state goes through here. */
export class PresentLab {
  readonly ports: LabPorts;
  readonly lesson: Lesson;
  readonly machines: Machines;
  readonly history: FileHistory;
  /** Pending while other machines start. Each set of machines has a promise of its own. */
  started: Promise<unknown> = Promise.resolve();
  /** The editor's programs when the last step passed on these machines. */
  passedWith: readonly Version[] = [];
  /** When each step first passed on these machines, since the page was loaded. */
  readonly passedAtMs = new Map<string, number>();
  /** Called when the facts of files have changed. */
  readonly factListeners = new Set<() => void>();
  /** The learner has opened these machines in another code language than that of their work. */
  hasSwitchedLanguage = false;
  #state = newLab;

  constructor(ports: LabPorts) {
    this.ports = ports;
    this.lesson = ports.lesson;
    this.machines = ports.machines;
    this.history = new FileHistory(ports);
  }

  get state(): LabState {
    return this.#state;
  }

  get details(): CheckpointDetails {
    const { passed, aided, actedIn, language, files } = this.#state;
    return { passed, aided, actedIn, language, files };
  }

  /** Returns what a checkpoint of this moment records. */
  async describe(): Promise<CheckpointDetails> {
    const hashes = this.steps.length === 0 ? hashesOf(await this.machines.listFiles()) : undefined;
    return { ...this.details, ...(hashes && { hashes }) };
  }

  get steps(): readonly Step[] {
    return this.lesson.lab.steps;
  }

  /** The code language that the learner sees. */
  get language(): CodeLanguage {
    return isInJava(this.lesson.lab) ? 'java' : 'typescript';
  }

  /** Sets the state of machines that have just started. */
  async begin(state: LabState): Promise<void> {
    this.#state = state;
    this.passedWith = [];
    this.passedAtMs.clear();
    await this.change({});
  }

  /** Changes the state and the files together. `change.files` replaces the facts of the files that it names. */
  change(change: Partial<LabState>, writes: readonly FileWrite[] = []): Promise<readonly FileId[]> {
    this.#state = { ...this.#state, ...change, files: { ...this.#state.files, ...change.files } };
    this.ports.learner.onState(this.#state);
    if (change.files) for (const listener of this.factListeners) listener();
    return this.machines.commit(writes, this.#state);
  }

  /** Writes versions with their facts. Returns the files that it could not write. */
  put(versions: readonly Version[]): Promise<readonly FileId[]> {
    const files = Object.fromEntries(versions.map(({ id, facts }) => [id, facts]));
    return this.change({ files }, versions);
  }

  /** Returns what changes when the learner or a solution acts in a step. */
  actingIn(stepId: string): Partial<LabState> {
    return {
      ...(this.indexOf(this.#state.actedIn) < this.indexOf(stepId) && { actedIn: stepId }),
      ...(dependsOnLanguage(this.lesson, stepId) && { language: this.language }),
    };
  }

  /** The facts of all files. A program that is set aside takes the place of its stand-in. */
  get ownFacts(): readonly (readonly [FileId, FileFacts])[] {
    const { files, setAside = [] } = this.#state;
    const all = { ...files, ...Object.fromEntries(setAside.map(({ id, facts }) => [id, facts])) };
    return Object.entries(all).map(([id, facts = {}]) => [id, facts]);
  }

  factsOf(id: FileId): FileFacts {
    return this.#state.files[id] ?? {};
  }

  /** Lists the files that differ from those that the lesson supplies. */
  async files(): Promise<readonly ListedFile[]> {
    return (await this.machines.listFiles()).filter((file) => !this.isOriginal(file));
  }

  isOriginal({ id, hash }: Pick<ListedFile, 'id' | 'hash'>): boolean {
    const original = bytesIn(this.lesson.files, id);
    return original !== undefined && hashOfBytes(original) === hash;
  }

  /** Whether the learner has written a file's content. */
  isOwn({ id, hash, writer }: ListedFile): boolean {
    return !isLessons(writer) && this.factsOf(id).written !== hash;
  }

  isPersonal(id: FileId): boolean {
    return isPersonal(id, { lesson: this.lesson, files: this.#state.files });
  }

  /** Leaves out the files that are gone. */
  async read(
    files: readonly Pick<FileWrite, 'id' | 'mode' | 'writer'>[],
  ): Promise<readonly Version[]> {
    const reads = files.map(async ({ id, mode, writer }) => {
      const bytes = await this.machines.readFile(id);
      return bytes === undefined ? [] : { id, mode, writer, bytes, facts: this.factsOf(id) };
    });
    return (await Promise.all(reads)).flat();
  }

  /** Stores the programs and the learner's versions among these files in the history. Returns whether they are durable. */
  async keepVersions(files: readonly ListedFile[]): Promise<boolean> {
    const wanted = files.filter((file) => this.isOwn(file) || isProgram(file.id));
    return await this.history.keep(await this.read(wanted.filter(FileHistory.takes)));
  }

  /** Returns -1 for the setup, and for a step that the lesson no longer has. */
  indexOf(stepId: string | undefined): number {
    return this.steps.findIndex(({ id }) => id === stepId);
  }

  step(stepId: string): Step {
    const step = this.steps[this.indexOf(stepId)];
    if (step !== undefined) return step;
    throw new Error(
      `no step ${stepId}; this lesson has ${this.steps.map(({ id }) => id).join(', ')}`,
    );
  }

  /** Whether one of these steps has this index, or a later one. */
  reaches(stepIds: readonly string[] | undefined, index: number): boolean {
    return stepIds?.some((id) => this.indexOf(id) >= Math.max(0, index)) === true;
  }

  /** Rejects with Declined. */
  async require(question: Question): Promise<void> {
    if (!(await this.ports.learner.confirm(question))) throw new Declined();
  }

  failure(obstacle: Obstacle): HelpFailed {
    return new HelpFailed(obstacle, this.ports.learner.describe(obstacle));
  }
}

export function hashesOf(files: readonly ListedFile[]): Hashes {
  return Object.fromEntries(files.map(({ id, hash }) => [id, hash]));
}
