import { setTimeout as pause } from 'node:timers/promises';
import type { Page } from 'playwright-core';
import {
  isMeasurement,
  type Moment,
  type RecordedRun,
} from '../../../site/content/recording/recording.ts';
import { hasFailed } from '../../../site/workbench/terminal/exit-status.ts';
import { callLab } from '../lab-page.ts';
import { printedSince, tidyOutput } from './printed-text.ts';
import { type Progress, startCommand, type TextCommand } from './text-commands.ts';

interface Started {
  readonly text: TextCommand;
  readonly run: RecordedRun;
  progress(): Promise<Progress>;
}

/** The time that a reader gives a program before they continue beside it. */
const patienceMs = 12_000;
const readingMs = 2_000;
const commandMsMax = 300_000;

/** Runs a text's commands at a reader's pace, and notes what the terminals print. */
export class TerminalRecorder {
  readonly #page: Page;
  readonly #marks: readonly string[];
  /** By terminal: its text when the moment began. */
  readonly #screens: Map<string, string>;
  #current: Started[] = [];
  /** Perf tests that the text has left running. */
  #measuring: Started[] = [];

  constructor(page: Page, terminals: readonly string[], marks: readonly string[]) {
    this.#page = page;
    this.#marks = marks;
    this.#screens = new Map(terminals.map((id) => [id, '']));
  }

  async beginMoment(): Promise<void> {
    this.#current = [];
    for (const id of this.#screens.keys())
      this.#screens.set(id, await callLab(this.#page, 'screen', id));
  }

  /** `later` are the commands that follow in the step. Rejects if the command fails without `fails`. */
  async run(text: TextCommand, later: readonly TextCommand[]): Promise<void> {
    const { command, terminal, label, fails } = text;
    const run = { command, terminal, ...(label && { label }), output: '' };
    const started = { text, run, progress: await startCommand(this.#page, text) };
    this.#current.push(started);
    await until(() => hasEnded(started), waitMsFor(text, later));
    const { status, output } = await started.progress();
    if (status === undefined && isMeasurement(command)) this.#measuring.push(started);
    if (hasFailed(status ?? 0) && !fails && !command.startsWith('diff '))
      throw new Error(
        `${command} has failed. If the text intends that, add "fails" to its <Command>.\n${output}`,
      );
    await pause(/^lab (kill|cut|stop|power-cut) /.test(command) ? patienceMs : readingMs);
  }

  /** Waits for the perf tests, and completes their output. Returns whether any was left running. */
  async finishMeasurements(): Promise<boolean> {
    const measuring = this.#measuring.splice(0);
    for (const started of measuring) {
      await until(() => hasEnded(started), commandMsMax);
      started.run.output = tidyOutput((await started.progress()).output, this.#marks);
    }
    return measuring.length > 0;
  }

  /** Returns what has been printed since the moment began. */
  async read(): Promise<Pick<Moment, 'runs' | 'terminals'>> {
    const printed = new Map<string, string>();
    for (const [id, before] of this.#screens)
      printed.set(
        id,
        tidyOutput(printedSince(before, await callLab(this.#page, 'screen', id)), this.#marks),
      );
    for (const { text, run, progress } of this.#current) {
      // Input and background jobs have no output of their own.
      const isOnScreen = text.ifBusy === 'type' || text.command.endsWith('&');
      run.output = isOnScreen
        ? (printed.get(run.terminal) ?? '')
        : tidyOutput((await progress()).output, this.#marks);
    }
    const runs = this.#current.map(({ run }) => run);
    const others = [...printed].filter(
      ([id, output]) => output !== '' && !runs.some(({ terminal }) => terminal === id),
    );
    return {
      ...(runs.length > 0 && { runs }),
      ...(others.length > 0 && { terminals: Object.fromEntries(others) }),
    };
  }
}

/** A reader waits for a command's end, unless the text suggests that it keeps running. */
function waitMsFor(
  { command, machine, terminal, number, ifBusy, label }: TextCommand,
  later: readonly TextCommand[],
): number {
  if (ifBusy === 'type') return 0;
  const [next] = later;
  const nextHere = later.find((each) => each.terminal === terminal);
  if (nextHere !== undefined && nextHere.ifBusy !== 'ask') return patienceMs;
  if (label !== '' || next?.terminal === terminal) return commandMsMax;
  if (/console-consumer(?!.*--(max-messages|timeout-ms))|^node \S+$/.test(command))
    return patienceMs / 2;
  return number > 1 || next?.machine === machine ? patienceMs : commandMsMax;
}

async function hasEnded({ progress }: Started): Promise<boolean> {
  return (await progress()).status !== undefined;
}

/** Returns whether the condition became true in time. */
export async function until(isSo: () => Promise<boolean>, limitMs: number): Promise<boolean> {
  const untilMs = performance.now() + limitMs;
  while (!(await isSo())) {
    if (performance.now() > untilMs) return false;
    await pause(500);
  }
  return true;
}
