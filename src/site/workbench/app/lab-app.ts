import type { LessonLab } from '../../../course/lesson-lab/lesson-lab.ts';
import type { PageVisit } from '../../../course/model/actions/action.ts';
import type { Advice, FailedCheck } from '../../../course/model/advice.ts';
import type { ExecResult, LabReader } from '../../../course/model/check.ts';
import { isFailed } from '../../../course/model/program-run.ts';
import type { LessonProgress, SavedFiles } from '../../../course/model/progress.ts';
import type { Sandbox } from '../../../lab/runtime/provider.ts';
import { fill } from '../../../ui/translate.ts';
import type { LessonContext } from '../../content/lesson-context.ts';
import { labBooted, labReset, ticksReplaced } from '../../frame/page-signals.ts';
import { textsIn } from '../../i18n/course-texts.ts';
import { savingTexts } from '../../i18n/saving-texts.ts';
import { stepTexts } from '../../i18n/step-texts.ts';
import { workbenchTexts } from '../../i18n/workbench-texts.ts';
import { readPairing } from '../bridge/stored-pairing.ts';
import { connectLessonLab, openLessonLab } from '../help/connect-lesson-lab.ts';
import { Help } from '../help/help.ts';
import { PageCheckpoints } from '../help/page-checkpoints.ts';
import { restartPrograms } from '../help/restart-programs.ts';
import { columnElement, connectKeyboard, setStatus, showDiskUse } from '../machines/lab-column.ts';
import { reportFailedServers } from '../saving/failed-servers.ts';
import { followSteps } from '../shared/hidden-cause.ts';
import { deleteSweepLeftovers } from '../shared/sweep-leftovers.ts';
import './workbench.css';
import { execIn } from '../../../executor/exec.ts';
import { LabSteps } from '../../../executor/lab-steps.ts';
import type { ExecOptions, ShownCommand, StepsLab } from '../../../executor/steps-lab.ts';
import type {
  OutputMark,
  RunOutcome,
  TerminalCommand,
} from '../../../executor/terminal-command.ts';
import { chooseSlot, type LabSlot } from '../../work/lab-slot.ts';
import type { Editor } from '../editor/editor.ts';
import { LabNotes } from '../layout/lab-notes.tsx';
import { statusText } from '../layout/status.ts';
import { loadProvider } from '../machines/boot.ts';
import { LabMachines } from '../machines/lab-machines.ts';
import { chosenRuntime } from '../machines/runtime-choice.ts';
import type { RunRecorder } from '../panes/performance/run-recorder.ts';
import type { SavedScreens } from '../saving/saved-screens.ts';
import { onJoinedElsewhere } from '../shared/class-gateway.ts';
import type { OutputReader } from '../shared/output-reader.ts';
import type { EditHow, LabPicture, PaneMark, RunningLab } from '../shared/running-lab.ts';
import { mayReadFiles } from '../terminal/may-read-files.ts';
import { measureTerminalFont } from '../terminal/terminal-font.ts';
import type { Terminals } from '../terminal/terminals.ts';
import { LabPanes } from './lab-panes.ts';
import { showLabTools } from './lab-tools.tsx';

const passingNoteMs = 5000;

/** Starts the machines and opens their terminals. Rejects if no provider is available. */
export async function startLab(context: LessonContext): Promise<RunningLab> {
  const { lesson } = context;
  const app = new LabApp(context, await chooseSlot(lesson.id, lesson.contentHash));
  await app.machines.boot();
  return app;
}

/** Loads what the start needs, and starts nothing. */
export async function warmUp({ lab }: LessonContext['lesson']): Promise<void> {
  const tools = lab.start.slice(0, 1).flatMap(({ run }) => /^[\w-]+\.sh/.exec(run) ?? []);
  (await loadProvider(chosenRuntime(lab.runtime))).warmUp?.(tools);
  await measureTerminalFont();
}

/** Connects a lab's machines to the page: terminals, panes, notes and steps. */
class LabApp implements RunningLab, StepsLab {
  readonly machines: LabMachines;
  readonly lessonLab: LessonLab;
  readonly checkpoints = new PageCheckpoints(this);
  readonly help = new Help(this);
  readonly steps: LabSteps;
  readonly terminals: Terminals;
  readonly context: LessonContext;
  readonly panes: LabPanes;
  readonly notes: LabNotes;
  /** After a return, the text's commands wait for this. */
  programsBack: Promise<unknown> = Promise.resolve();
  commandOfText = '';
  #isRefilling = false;

  constructor(context: LessonContext, slot: LabSlot) {
    this.context = context;
    this.steps = new LabSteps(this, context);
    const onFailure = (error: unknown) => this.notes.showFailure(error);
    this.panes = new LabPanes({
      element: columnElement('[data-work]'),
      context,
      sandbox: () => this.sandbox,
      labFiles: () => this.lessonLab.files,
      onCommand: (command) => void this.#remindToSave(command),
      onFailure,
    });
    this.terminals = this.panes.terminals;
    const { ok, joinedElsewhere, reloadPage } = textsIn(workbenchTexts, context.lesson.lang);
    const places = { note: columnElement('[data-notes]'), result: columnElement('.lab-result') };
    this.notes = new LabNotes(places, ok, () => this.terminals.shown?.focus());
    const actions = [
      { label: reloadPage, run: () => location.reload() },
      { label: ok, run() {} },
    ];
    onJoinedElsewhere(() => this.notes.show({ text: joinedElsewhere, actions }));
    this.machines = new LabMachines(context, slot, {
      attach: (screens, handOver) => this.#attach(screens, handOver),
      handOver: (progress) => openLessonLab(this, progress),
      labFiles: () => this.lessonLab.files,
      welcomeBack: (progress, others) => this.#welcomeBack(progress, others),
      open: (saved) => this.#open(saved),
      detach: () => {
        this.lessonLab.onAction();
        this.notes.clearResult();
        return this.panes.stop();
      },
      screens: () => this.terminals.screens(),
      notes: this.notes,
    });
    followSteps(context.lesson.lab.steps);
    this.lessonLab = connectLessonLab(this);
  }

  get sandbox(): Sandbox {
    return this.machines.sandbox;
  }

  get machinesStop(): AbortSignal {
    return this.machines.stopped;
  }

  get files(): Sandbox['files'] {
    return this.sandbox.files;
  }

  get startedWith(): SavedFiles {
    return this.machines.startedWith;
  }

  async #attach(screens: SavedScreens, handOver: () => Promise<void>): Promise<void> {
    const { text } = this.context;
    const { sandbox } = this;
    const { restored } = sandbox;
    setStatus(statusText(sandbox, text));
    columnElement('[data-idle]').hidden = true;
    labBooted.send(sandbox);
    columnElement('[data-work]').hidden = false;
    await Promise.all([
      restored && handOver(),
      this.terminals.attach(sandbox, screens, this.panes.terminalsOfStep),
    ]);
    if (restored) this.programsBack = restartPrograms(this, screens).catch(() => undefined);
    showDiskUse(sandbox, text, this.machinesStop).catch(() => undefined);
    if (restored === undefined) await this.#prepare().then(handOver);
    else await this.#refill();
    this.#recordRuns(sandbox);
    if (restored) void deleteSweepLeftovers(sandbox, this.context.lesson.id);
  }

  async #welcomeBack(progress: LessonProgress, others: LabSlot['others']): Promise<void> {
    const { sayWhatIsBack } = await import('../saving/returned-lab.ts');
    const switchTo = (slot: string) => void this.machines.switchTo(slot);
    sayWhatIsBack({ app: this, notes: this.notes, others, switchTo }, progress, this.context);
  }

  async #open(saved: Promise<void> | undefined): Promise<void> {
    const { sandbox } = this;
    const { lesson, text } = this.context;
    const reason = sandbox.notices.find((notice) => notice.id === 'provider-fallback')?.text;
    if (reason !== undefined) this.notes.show({ text: fill(text.providerFallback, { reason }) });
    await Promise.all([this.#showWorkbench(), saved]);
    if (saved !== undefined && sandbox.restored === undefined) {
      if (this.#isPlayground) await this.lessonLab.checkpointSetup();
      // Without a setup, new machines are as good.
      else if (lesson.lab.start.length > 0) void this.lessonLab.checkpointSetup();
    }
    reportFailedServers(this, this.notes, text.goOn);
    if (saved !== undefined) void this.help.followLanguage();
    if (readPairing()) this.#withBridge('resumeBridge');
  }

  openBridge(): void {
    this.#withBridge('openBridge');
  }

  #withBridge(action: 'openBridge' | 'resumeBridge'): void {
    import('../bridge/lab-bridge.tsx')
      .then((bridge) => bridge[action](this))
      .catch((error: unknown) => this.notes.showFailure(error));
  }

  /** Comes after the start commands. While they run, their output is shown, and typed keys would be lost. */
  async #showWorkbench(): Promise<void> {
    const [panes, context] = [this.panes, this.context];
    await panes.start();
    const onFailure = (error: unknown) => this.notes.showFailure(error);
    showLabTools(columnElement('[data-lab-tools]'), {
      app: this,
      panes,
      context,
      isPlayground: this.#isPlayground,
      onFailure,
    });
    await connectKeyboard(this.terminals, context.text);
  }

  async reader(): Promise<LabReader> {
    const { lesson, text } = this.context;
    const { pageReaderOf } = await import('../steps/page-reader.ts');
    return {
      ...pageReaderOf(this, lesson),
      words: { ...text, ...textsIn(stepTexts, lesson.lang) },
    };
  }

  async advise(stepId: string, failed: FailedCheck): Promise<Advice> {
    const step = this.lessonLab.step(stepId);
    const paths = (await this.loadedEditor())?.unsavedPaths.join(', ');
    const saveFirst = paths ? fill(this.context.text.saveFirst, { paths }) : undefined;
    return await this.steps.advise(step, failed, await this.lessonLab.before(step), saveFirst);
  }

  async visit(visit: PageVisit, signal: AbortSignal | undefined): Promise<void> {
    const { visitPage } = await import('../panes/preview/visit-page.ts');
    await visitPage(this.sandbox, visit, this.context.text, signal);
  }

  /**
   * Runs the lesson's start commands in a new lab. If one fails, shows a message. The lab stays
   * usable.
   */
  async #prepare(): Promise<void> {
    if (this.context.lesson.lab.start.length === 0) return;
    try {
      await this.steps.prepare();
    } catch (error) {
      this.notes.showFailure(error);
    }
  }

  async #refill(): Promise<void> {
    if (this.#isRefilling) return;
    this.#isRefilling = true;
    try {
      const topics = (await this.steps.refill()).join(', ');
      const { refilled } = textsIn(savingTexts, this.context.lesson.lang);
      if (topics !== '') this.notes.show({ text: fill(refilled, { topics }) });
    } catch (error) {
      this.notes.showFailure(error);
    }
    this.#isRefilling = false;
  }

  exec(command: string, options: ExecOptions = {}): Promise<ExecResult> {
    const machine = options.machine ?? this.#firstMachine;
    this.lessonLab.onAction();
    return execIn(this.sandbox, command, { ...options, machine });
  }

  async show(command: ShownCommand): Promise<number> {
    await this.panes.settled();
    return await this.terminals.show(command);
  }

  async runInTerminal(command: TerminalCommand): Promise<RunOutcome> {
    await this.programsBack;
    await this.panes.settled();
    const editor = await this.loadedEditor();
    this.commandOfText = command.command;
    return editor === undefined ? this.terminals.run(command) : editor.saveAndRun(command);
  }

  loadedEditor(): Promise<Editor | undefined> {
    return this.panes.loadedEditor();
  }

  openFile(machine: string, path: string, how?: EditHow): Promise<void> {
    return this.panes.openFile(machine, path, how);
  }

  showOutput(terminalId: string, mark: OutputMark): void {
    if (!this.terminals.showOutput(terminalId, mark)) this.#sayMarkIsMissing();
  }

  async showMark(mark: PaneMark): Promise<void> {
    if (!(await this.panes.showMark(mark))) this.#sayMarkIsMissing();
  }

  #sayMarkIsMissing(): void {
    setTimeout(this.notes.show({ text: this.context.text.markMissing }), passingNoteMs);
  }

  showPane(name: string, takesFocus = true): Promise<void> {
    return this.panes.reveal(name, takesFocus);
  }

  async picture(reader?: OutputReader): Promise<LabPicture> {
    const { shown } = this.terminals;
    const terminal =
      shown === undefined ? null : { ...(await shown.picture(reader)), name: shown.label };
    const file = (await this.loadedEditor())?.shown ?? null;
    const active = this.panes.workbench.dock.active.peek() ?? shown?.id;
    if (active === shown?.id) return { terminal, file, focus: 'terminal' };
    return { terminal, file, focus: active?.startsWith('file') ? 'file' : 'other' };
  }

  pressKeys(keys: string): void {
    this.terminals.shown?.type(keys);
  }

  openPage(url: string): Promise<void> {
    return this.panes.openPage(url);
  }

  async reset(): Promise<void> {
    await this.machines.reset();
    ticksReplaced.send();
    labReset.send();
    this.notes.show({ text: this.context.text.resetDone });
  }

  restart(): Promise<void> {
    return this.machines.restart();
  }

  get #isPlayground(): boolean {
    return this.context.lesson.id.startsWith('playground/');
  }

  get #firstMachine(): string {
    return this.context.lesson.lab.machines[0] ?? '';
  }

  /** The recorder's code loads with the first perf test. */
  #recordRuns(sandbox: Sandbox): void {
    const signal = this.machinesStop;
    let recorder: Promise<RunRecorder> | undefined;
    const withRecorder = (use: (loaded: RunRecorder) => void, isLast: boolean): void => {
      recorder ??= import('../panes/performance/run-recorder.ts').then(
        ({ RunRecorder }) => new RunRecorder(this.context.lesson.id, signal),
      );
      recorder.then(use).catch((error: unknown) => {
        // The next sample tries again. After the last one, the run is lost.
        recorder = undefined;
        if (isLast) this.notes.showFailure(error);
      });
    };
    sandbox.onPerfSample((sample) => {
      const { kind, records, summary } = sample.report;
      // The lesson's own tests are not among the learner's runs.
      if (sample.measurement !== undefined || (this.#isRefilling && kind === 'producer')) return;
      if (kind === 'consumer' && records === 0 && summary !== undefined) void this.#refill();
      withRecorder((loaded) => loaded.add(sample), summary !== undefined);
    });
    sandbox.onPerfEnded((run) => {
      if (recorder || run.terminal) withRecorder((loaded) => loaded.onEnded(run), false);
      if (run.writer === 'learner' && run.terminal && !isFailed(run)) this.#offerCharts();
    });
  }

  #offerCharts(): void {
    if (this.panes.workbench.pane('performance')) return;
    const { testEnded, showCharts } = textsIn(workbenchTexts, this.context.lesson.lang);
    const run = (): void => {
      this.notes.clearResult();
      this.panes.add('performance').catch((error: unknown) => this.notes.showFailure(error));
    };
    this.notes.showResult({ text: testEnded, actions: [{ label: showCharts, run }] });
  }

  async #remindToSave(command: string): Promise<void> {
    if (mayReadFiles(command)) (await this.loadedEditor())?.remindToSave(this.notes);
  }
}
