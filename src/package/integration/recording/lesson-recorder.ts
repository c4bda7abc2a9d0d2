import { setTimeout as pause } from 'node:timers/promises';
import type { Page } from 'playwright-core';
import type { CheckResult } from '../../../course/model/check.ts';
import type { LabFile } from '../../../course/model/lesson.ts';
import { findTerminal, terminalId } from '../../../course/model/panes.ts';
import {
  type Cue,
  fileOf,
  pageOf,
  paneOf,
  subjectOf,
  wantsExample,
} from '../../../site/content/recording/cues.ts';
import {
  isUnaided,
  type Moment,
  type PaneSample,
} from '../../../site/content/recording/recording.ts';
import { chooseExamples } from '../../../site/lesson/examples/choose-examples.ts';
import { callLab } from '../lab-page.ts';
import { FileSnapshots } from './file-snapshots.ts';
import { doByHand, handwork } from './handwork.ts';
import { takePicture } from './take-picture.ts';
import { TerminalRecorder, until } from './terminal-recorder.ts';
import { readCommands } from './text-commands.ts';

export interface LessonText {
  readonly lang: string;
  readonly cues: readonly Cue[];
}

interface CueInText extends LessonText {
  readonly cue: Cue;
}

/** A Streams program may print only at its next commit, after 30 seconds. */
const markMsMax = 45_000;
const checkMsMax = 60_000;
/** A monitor needs a few samples to show that the load has ended. */
const monitorMs = 20_000;

/** Follows a lesson's text in its running lab, and records what any of its languages points at. */
export class LessonRecorder {
  readonly recording: Record<string, Moment[]> = {};
  /** By the file's name. */
  readonly pictures = new Map<string, Uint8Array>();
  readonly #page: Page;
  readonly #lab: LabFile;
  readonly #cues: readonly CueInText[];
  readonly #terminals: TerminalRecorder;
  readonly #files: FileSnapshots;

  constructor(page: Page, lab: LabFile, texts: readonly LessonText[]) {
    this.#page = page;
    this.#lab = lab;
    this.#cues = texts.flatMap((text) => text.cues.map((cue) => ({ ...text, cue })));
    const terminals = [...Object.keys(lab.terminals), ...lab.machines]
      .flatMap((name) => findTerminal(name, lab) ?? [])
      .map(terminalId);
    const marks = this.#cues.flatMap(({ cue }) => cue.attributes['output'] ?? []);
    this.#terminals = new TerminalRecorder(page, terminals, marks);
    this.#files = new FileSnapshots(page, this.#filesOf(this.#cues));
  }

  /** Rejects if a command fails, or if the step does not pass in the end. */
  async recordStep(id: string): Promise<void> {
    const step = this.#lab.steps[id];
    await this.#page.evaluate(`location.hash = ${JSON.stringify(id)}`);
    const isProgramming = Object.values(step?.checks ?? {}).some((check) => 'program' in check);
    if (isUnaided(id, step)) await this.#files.hiding(() => callLab(this.#page, 'solve', id));
    else if (isProgramming) await this.#files.hiding(() => this.#followText(id));
    else await this.#followText(id);
    const check = () => callLab<CheckResult>(this.#page, 'check', id);
    if (
      step?.solution.length === 0 ||
      (await until(async () => (await check()).passed, checkMsMax))
    )
      return;
    throw new Error(
      `Step ${id} does not pass after the commands of its text: ${(await check()).found}`,
    );
  }

  async #followText(step: string): Promise<void> {
    const blocks = await readCommands(this.#page, step);
    const cues = this.#cues.filter(({ cue }) => cue.step === step);
    // Unless the text says otherwise, the reader edits a file where it is first shown.
    const editing =
      cues.findLast(({ cue }) => 'beforeEdit' in cue.attributes) ??
      cues.find((each) => this.#filesOf([each]).length > 0);
    const editAt = editing?.cue.moment ?? 0;
    const moments: Moment[] = [];
    this.recording[step] = moments;
    for (const [at, runs] of [[], ...blocks].entries()) {
      const here = cues.filter(({ cue }) => cue.moment === at && wantsExample(cue));
      await this.#terminals.beginMoment();
      for (const run of runs) await this.#terminals.run(run, blocks.slice(at).flat());
      const { waitS } = cues.find(({ cue }) => cue.moment === at)?.cue.attributes ?? {};
      await pause(1_000 * Number(waitS ?? 0));
      const moment = await this.#takeFiles(here);
      moments.push(moment);
      if (at === editAt)
        await this.#doHandwork(
          step,
          blocks.flat().map(({ command }) => command),
        );
      await this.#takeOutput(moment, here);
      for (const each of here) await this.#takePane(moment, each);
    }
    await this.#terminals.finishMeasurements();
  }

  async #doHandwork(step: string, lines: readonly string[]): Promise<void> {
    if (lines.length === 0) return await callLab(this.#page, 'solve', step);
    for (const command of handwork(this.#lab, step, lines))
      await doByHand(this.#page, this.#lab, command);
  }

  async #takeFiles(cues: readonly CueInText[]): Promise<Moment> {
    const moment: Moment = {};
    for (const file of this.#filesOf(cues)) {
      const text = await this.#files.take(file);
      if (text !== undefined) moment.files = { ...moment.files, [file]: text };
    }
    return moment;
  }

  /** Waits until the output has its marks, and has stopped growing. */
  async #takeOutput(moment: Moment, cues: readonly CueInText[]): Promise<void> {
    const marks = cues.filter(
      ({ cue: { name, attributes } }) =>
        name === 'Mark' && ('output' in attributes || 'terminal' in attributes),
    );
    const isFound = (text: CueInText) =>
      chooseExamples({ ...text, lab: this.#lab, recording: this.recording }).targets.has(
        text.cue.id,
      );
    const read = async () => JSON.stringify(Object.assign(moment, await this.#terminals.read()));
    await until(() => read().then(() => marks.every(isFound)), markMsMax);
    await until(async () => (await read()) === (await pause(500).then(read)), 5_000);
  }

  async #takePane(moment: Moment, { cue, cues, lang }: CueInText): Promise<void> {
    const pane = paneOf(cue);
    if (pane === undefined || findTerminal(pane, this.#lab) || moment.panes?.[pane]) return;
    const hasWaited =
      ['performance', 'preview'].includes(pane) && (await this.#terminals.finishMeasurements());
    if (hasWaited) await pause(monitorMs);
    await callLab(this.#page, 'showPane', pane);
    await pause(1_000);
    const sample = await callLab<PaneSample | undefined>(this.#page, 'samplePane', pane);
    if (sample !== undefined) {
      moment.panes = { ...moment.panes, [pane]: sample };
      return;
    }
    const url = pageOf(cue, cues, this.#lab);
    const { bytes, ...picture } = await takePicture(this.#page, {
      pane,
      lang,
      url,
      text: cue.attributes['text'],
    });
    const file = `${cue.id}.${lang}.webp`;
    this.pictures.set(file, bytes);
    moment.pictures = [
      ...(moment.pictures ?? []),
      { lang, subject: subjectOf(cue, cues, this.#lab), file, ...picture },
    ];
  }

  #filesOf(all: readonly CueInText[]): readonly string[] {
    return [...new Set(all.flatMap(({ cue, cues }) => fileOf(cue, cues, this.#lab) ?? []))];
  }
}
