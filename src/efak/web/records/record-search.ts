import { signal } from '@preact/signals';
import type { Message, MessagePage } from '../../records/message.ts';
import type { Undecoded } from '../../records/record-decoder.ts';
import type { Unread } from '../../records/record-scan.ts';

export interface SearchState {
  readonly messages: readonly Message[];
  readonly offsetsDone: number;
  /** Undefined before the first response. */
  readonly offsetsLeft: number | undefined;
  readonly next: string | undefined;
  readonly withoutLeader: readonly Unread[];
  readonly undecoded: Undecoded | undefined;
  readonly isRunning: boolean;
  readonly error: unknown;
}

/** The most records that the page keeps. */
export const recordsMax = 5_000;

const start = {
  messages: [],
  offsetsDone: 0,
  offsetsLeft: undefined,
  next: undefined,
  withoutLeader: [],
  undecoded: undefined,
};

/** Collects the pages of one query, request by request. It can be stopped and continued. */
export class RecordSearch {
  readonly state = signal<SearchState>({ ...start, isRunning: false, error: undefined });
  readonly #load: (resume: string) => Promise<MessagePage>;
  /** Counts the runs, so that a stopped one drops its response. */
  #run = 0;

  constructor(load: (resume: string) => Promise<MessagePage>) {
    this.#load = load;
  }

  /** True if `collect` would read more. */
  get canGoOn(): boolean {
    const { offsetsLeft, next, messages } = this.state.value;
    return (offsetsLeft === undefined || next !== undefined) && messages.length < recordsMax;
  }

  /** Reads until there are `count` records or no more. */
  async collect(count: number): Promise<void> {
    const run = this.#begin();
    while (run === this.#run && this.canGoOn && this.state.value.messages.length < count) {
      if (!(await this.#step(run, this.state.value))) break;
    }
    if (run === this.#run) this.stop();
  }

  /** Replaces the records by the first page as it is now. */
  async refresh(): Promise<void> {
    const run = this.#begin();
    await this.#step(run, start);
    if (run === this.#run) this.stop();
  }

  stop(): void {
    this.#run += 1;
    this.state.value = { ...this.state.value, isRunning: false };
  }

  #begin(): number {
    this.#run += 1;
    this.state.value = { ...this.state.value, isRunning: true, error: undefined };
    return this.#run;
  }

  /** Returns false if the request has failed. */
  async #step(run: number, before: Omit<SearchState, 'isRunning' | 'error'>): Promise<boolean> {
    try {
      const page = await this.#load(before.next ?? '');
      if (run !== this.#run) return false;
      const missed = page.unread.filter(({ reason }) => reason === 'no-leader');
      const byPartition = new Map(
        [...before.withoutLeader, ...missed].map((each) => [each.partition, each]),
      );
      this.state.value = {
        ...this.state.value,
        messages: [...before.messages, ...page.messages],
        offsetsDone: before.offsetsDone + page.offsetsDone,
        offsetsLeft: page.offsetsLeft,
        next: page.next,
        undecoded: page.undecoded
          ? { ...page.undecoded, count: page.undecoded.count + (before.undecoded?.count ?? 0) }
          : before.undecoded,
        withoutLeader: [...byPartition.values()],
      };
      return true;
    } catch (error) {
      if (run === this.#run) this.state.value = { ...this.state.value, error };
      return false;
    }
  }
}
