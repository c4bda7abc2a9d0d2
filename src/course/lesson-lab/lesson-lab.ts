import { TaskQueue } from '../../base/task-queue.ts';
import type { StepsBefore } from '../model/activity.ts';
import type { CheckOptions, CheckResult } from '../model/check.ts';
import type { Step } from '../model/lesson.ts';
import { versionBytesMax } from '../model/machine-files.ts';
import { diagnose, expectedBefore } from './diagnose.ts';
import { isAtHome, isProgram } from './file-rule.ts';
import { type Defect, defectsOfMachines } from './inventory.ts';
import { isAided, type LabState } from './lab-state.ts';
import { LearnerFiles } from './learner-files.ts';
import { filesEditedBy, isNeeded } from './lesson-texts.ts';
import { type Opening, openLab } from './open-lab.ts';
import type { Checkpoint, LabPorts } from './ports.ts';
import { PresentLab } from './present-lab.ts';
import { planRebuilds, stepsRevealedBy } from './rebuild-programs.ts';
import { confirmLargeFiles, replaceMachines } from './replace-machines.ts';
import { type Replay, replay, unlessSetAside, withProgramsAside } from './replay.ts';
import { stepsWithSolvedResults } from './result-marks.ts';
import { runSolution, type SolveOptions } from './solutions.ts';
import { type Arrival, StartFromStep, type StartOptions } from './start-from-step.ts';
import { type StartedCommand, StepCheckpoints } from './step-checkpoints.ts';
import { type MissingSteps, StepChecks } from './step-checks.ts';
import { findEditInTwin } from './step-languages.ts';
import {
  type Direction,
  dropUnreachable,
  type Keeping,
  type Outcome,
  walk,
  withDetails,
  withUndo,
} from './undo.ts';
import { watchDefects } from './watch-defects.ts';

export interface ApplyOptions extends Pick<Keeping, 'name' | 'onKept'> {
  readonly signal: AbortSignal;
  /** Names what may hold the solution up, and nothing once that is repaired. */
  onDefects(defects: readonly Defect[]): void;
}

export interface CatchUpOptions extends SolveOptions {
  /** Checks the earlier steps again that have passed on these machines. */
  readonly isThorough?: boolean;
  /** Solves no other steps than these. */
  readonly only?: readonly string[];
  /** Called before an earlier step is solved. */
  readonly onStep?: (title: string, id: string) => void;
}

export interface RetryOptions extends CatchUpOptions {
  /** Sets up new machines even if the step has commands that undo it. */
  readonly isFromScratch?: boolean;
}

/** The owner of a lesson's lab. Actions that change the machines run one at a time, and can reject with Declined. */
export class LessonLab {
  readonly files: LearnerFiles;
  readonly #lab: PresentLab;
  readonly #checkpoints: StepCheckpoints;
  readonly #checks: StepChecks;
  readonly #queue = new TaskQueue();

  constructor(ports: LabPorts) {
    this.#lab = new PresentLab(ports);
    this.#checkpoints = new StepCheckpoints(this.#lab);
    this.#checks = new StepChecks(this.#lab, this.#checkpoints);
    this.files = new LearnerFiles(this.#lab);
  }

  get state(): LabState {
    return this.#lab.state;
  }

  get hasSwitchedLanguage(): boolean {
    return this.#lab.hasSwitchedLanguage;
  }

  /** Takes over machines that the host has booted, and finishes what a reload has interrupted. */
  open(opening: Opening): Promise<void> {
    this.#checkpoints.reset();
    return openLab(this.#lab, opening);
  }

  /** Call this once new machines are saved. */
  checkpointSetup(): Promise<void> {
    return this.#checkpoints.take(undefined);
  }

  /** Throws if the lesson has no such step. */
  step(stepId: string): Step {
    return this.#lab.step(stepId);
  }

  // What the learner does

  onCommand(command: StartedCommand): void {
    // Solutions type into the terminals too.
    if (this.state.helping || this.state.solving) return;
    this.#checkpoints.onCommand(command);
    this.#noteActing(command.step);
  }

  onCommandEnded(status: number): void {
    if (!this.state.helping) this.#checkpoints.onCommandEnded(status);
  }

  /** Call this before a pane or a script changes the machines. */
  onAction(stepId = ''): void {
    this.#checkpoints.skip();
    this.#noteActing(stepId);
  }

  check(stepId: string, options?: CheckOptions): Promise<CheckResult> {
    return this.#checks.check(stepId, options);
  }

  /** Whether a pass of this step counts as done with its solution. */
  isAided(stepId: string): boolean {
    return isAided(this.state, stepId);
  }

  /** Whether the step is aided only by results from another lab. It is the learner's once they write those anew. */
  awaitsOwnResults(stepId: string): boolean {
    return (
      !this.state.aided.includes(stepId) &&
      stepsWithSolvedResults(this.state.files).includes(stepId)
    );
  }

  findMissing(stepIds: readonly string[]): Promise<MissingSteps> {
    return this.#checks.findMissing(stepIds);
  }

  /** Returns the earlier steps without which a program cannot run in this one. Those that edit a program are left to its author. */
  async findMissingSetup(step: Step): Promise<readonly Step[]> {
    const missing = await this.#checks.missingBefore(step);
    return missing.filter((each) => !filesEditedBy(this.#lab.lesson, each).some(isProgram));
  }

  diagnose(step: Step): Promise<readonly Defect[]> {
    return diagnose(this.#lab, this.#checkpoints, step);
  }

  /** Returns what the diagnosis of a step's failed check needs to know about the steps before it. */
  async before(step: Step): Promise<StepsBefore> {
    const lab = this.#lab;
    const earlier = lab.steps.slice(0, lab.indexOf(step.id));
    const sinceMs = Math.max(0, ...earlier.map(({ id }) => lab.passedAtMs.get(id) ?? 0));
    const last = earlier.findLast(isNeeded);
    const isOpen = last && !lab.reaches(lab.state.passed, lab.indexOf(last.id));
    const canLook = isOpen && last.checks.every(({ onlyOnCheck }) => !onlyOnCheck);
    const open = canLook && !(await this.#checks.holds(last)) ? last : undefined;
    return { sinceMs, open, inTwin: await findEditInTwin(lab, step) };
  }

  /** Names only the servers and links, which takes no request. */
  async findOutage(step: Step): Promise<readonly Defect[]> {
    // An incident's outage is in the checkpoint before it, so it stays a secret. A drill's may come later.
    const expected = step.needsReplay
      ? undefined
      : await expectedBefore(this.#lab, this.#checkpoints, step);
    return expected ? defectsOfMachines(await this.#lab.machines.inspect(0), expected) : [];
  }

  // Help, which Undo takes back

  /** Runs a step's solution on the lab as it is. */
  apply(step: Step, options: ApplyOptions): Promise<Outcome> {
    return this.#help(async (lab) => {
      const missing = await this.#checks.missingBefore(step);
      if (missing.length > 0) throw lab.failure({ kind: 'buildsOn', steps: missing });
      const { passed } = lab.state;
      const how = { prefersOwnPrograms: !lab.reaches(passed, lab.indexOf(step.id)) };
      const { ticked } = await lab.ports.learner.record();
      const revealed = stepsRevealedBy(lab, step, await planRebuilds(lab, step, how));
      await lab.ports.learner.consentTo([step.id, ...revealed.filter((id) => !ticked.has(id))]);
      if (lab.lesson.isOnClassCluster && step.undo.length > 0)
        await lab.require({ kind: 'classClusterStays' });
      else if (passed.includes(step.id) && lab.reaches(passed, lab.indexOf(step.id) + 1))
        await lab.require({ kind: 'isPastStep' });
      options.signal.throwIfAborted();
      this.#checkpoints.skip();
      return await withUndo(lab, { ...options, isApplying: true }, () =>
        this.#solveWatched(step, how, options),
      );
    });
  }

  startFrom(target: Step, options: StartOptions): Promise<Arrival> {
    const parts = { lab: this.#lab, checks: this.#checks, checkpoints: this.#checkpoints };
    return this.#help(() => new StartFromStep(parts, target, options).run());
  }

  /** Returns undefined if the storage refuses. */
  takeCheckpoint(name: string): Promise<Checkpoint | undefined> {
    return this.#queue.run(async () =>
      this.#lab.ports.checkpoints.take({ kind: 'own', name, details: await this.#lab.describe() }),
    );
  }

  /** Goes back to a checkpoint of the playground. */
  goBack(checkpointId: string, name: string): Promise<Outcome> {
    return this.#help(async (lab) => {
      const to = await withDetails(lab, checkpointId);
      await confirmLargeFiles(lab, { to });
      this.#checkpoints.reset();
      return await withUndo(lab, { name, spared: checkpointId }, () =>
        replaceMachines(lab, { to }),
      );
    });
  }

  /** *Undo* or *Redo*. Resolves with undefined if there is no lab in that direction. */
  walk(direction: Direction): ReturnType<typeof walk> {
    return this.#help((lab) => {
      this.#checkpoints.reset();
      return walk(lab, direction);
    });
  }

  // Scripts, which ask nothing and have no Undo

  async solve(stepId: string, options: SolveOptions = {}): Promise<void> {
    await this.#script((lab) =>
      runSolution(lab, lab.step(stepId), {
        ...options,
        occasion: 'script-solves',
        clearsAttempt: true,
      }),
    );
  }

  /** Solves the earlier steps that do not pass. A thorough run is a repair, and leaves the learner's programs. */
  catchUp(stepId: string, options: CatchUpOptions = {}): Promise<void> {
    const { only, isThorough } = options;
    return this.#script(async (lab) => {
      const end = lab.indexOf(stepId);
      const steps = lab.steps
        .slice(0, end < 0 ? undefined : end)
        .filter(
          ({ id }) =>
            only?.includes(id) !== false && (isThorough || !lab.state.passed.includes(id)),
        );
      const solve = (): Promise<void> => this.#replay({ steps, clearsAttempt: true }, options);
      await (isThorough ? withProgramsAside(lab, solve) : solve());
    });
  }

  /** Runs the step's `undo`. If it has none, or if that fails, solves the earlier steps on new machines. Programs stay. */
  retry(stepId: string, options: RetryOptions = {}): Promise<void> {
    const { signal, isFromScratch = false } = options;
    return this.#script(async (lab) => {
      const { undo } = lab.step(stepId);
      await lab.change({ passed: lab.state.passed.filter((id) => id !== stepId) });
      const isUndone =
        undo.length > 0 &&
        !isFromScratch &&
        (await lab.machines.perform(stepId, undo, signal).then(
          () => true,
          () => false,
        ));
      signal?.throwIfAborted();
      if (isUndone) return;
      if (lab.lesson.isOnClassCluster) throw lab.failure({ kind: 'cannotRenew' });
      const renew = async (): Promise<void> => {
        // Neither the history nor Undo could bring a large file back.
        await replaceMachines(lab, {
          to: undefined,
          except: (file) =>
            versionBytesMax < file.sizeBytes && isAtHome(file.id)
              ? 'fills-gap'
              : unlessSetAside(lab, file),
        });
        await this.#replay(
          { steps: lab.steps.slice(0, lab.indexOf(stepId)), clearsAttempt: false },
          options,
        );
      };
      // After a start from scratch, a solution continues where the earlier ones have left the shells.
      await withProgramsAside(lab, renew, { areNew: true, keepDirectories: !isFromScratch });
    });
  }

  #replay(plan: Pick<Replay, 'steps' | 'clearsAttempt'>, options: CatchUpOptions): Promise<void> {
    const onStep = ({ title, id }: Step): void => {
      this.#checkpoints.skip();
      options.onStep?.(title, id);
    };
    return replay(this.#lab, this.#checks, {
      ...options,
      ...plan,
      occasion: 'script-replays',
      onStep,
    });
  }

  async #solveWatched(
    step: Step,
    how: SolveOptions,
    { signal, onDefects }: ApplyOptions,
  ): Promise<void> {
    const lab = this.#lab;
    const solving = new AbortController();
    const expected = await expectedBefore(lab, this.#checkpoints, step);
    signal.throwIfAborted();
    signal.addEventListener('abort', () => solving.abort(signal.reason));
    watchDefects(lab.ports, {
      expected,
      until: solving.signal,
      onDefects: (defects, isHopeless) =>
        isHopeless ? solving.abort(lab.failure({ kind: 'defects', defects })) : onDefects(defects),
    }).catch(() => undefined);
    await runSolution(lab, step, {
      ...how,
      signal: solving.signal,
      occasion: 'apply',
      clearsAttempt: true,
    }).finally(() => solving.abort());
  }

  #help<T>(action: (lab: PresentLab) => Promise<T>): Promise<T> {
    const lab = this.#lab;
    const result = this.#queue.run(() => lab.ports.learner.saveEditors().then(() => action(lab)));
    // After a failure, the next help drops them.
    this.#queue.run(() => dropUnreachable(lab)).catch(() => undefined);
    return result;
  }

  #script<T>(action: (lab: PresentLab) => Promise<T>): Promise<T> {
    return this.#queue.run(() => {
      this.#checkpoints.skip();
      return action(this.#lab);
    });
  }

  #noteActing(stepId: string): void {
    const change = this.#lab.actingIn(stepId);
    // Machines that have stopped need no note.
    if (Object.keys(change).length > 0) this.#lab.change(change).catch(() => undefined);
  }
}
