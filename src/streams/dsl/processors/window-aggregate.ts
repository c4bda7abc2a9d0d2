import type { Record } from '../../records/record.ts';
import type { EngineContext } from '../../topology/engine-context.ts';
import type { Processor, ProcessorContext } from '../../topology/processor.ts';
import type { TimeWindows } from '../windows.ts';
import { WindowHistory } from './window-history.ts';
import { type WindowedAggregation, WindowedState } from './windowed-aggregation.ts';

/** Aggregates in tumbling and hopping windows. */
export class WindowAggregateProcessor implements Processor<unknown, unknown> {
  readonly #windows: TimeWindows;
  readonly #aggregation: WindowedAggregation;
  #context: EngineContext | undefined;
  #openState: WindowedState | undefined;
  #history: WindowHistory | undefined;

  constructor(windows: TimeWindows, aggregation: WindowedAggregation) {
    this.#windows = windows;
    this.#aggregation = aggregation;
  }

  init(context: ProcessorContext): void {
    this.#context = context as EngineContext;
    this.#openState = new WindowedState(this.#context, this.#aggregation);
    this.#history = WindowHistory.open(this.#openState.store, this.#windows.graceMs);
  }

  process(record: Record<unknown, unknown>): void {
    const state = this.#openState as WindowedState;
    if (record.key() === null) {
      this.#context?.skip('null key');
      return;
    }
    const { graceMs } = this.#windows;
    state.streamTime.value = Math.max(state.streamTime.value, record.timestamp());
    const closeMs = state.streamTime.value - graceMs;
    for (const window of this.#windows.windowsFor(record.timestamp())) {
      const key = record.key();
      const isLate = window.end() <= closeMs;
      if (isLate) state.skipExpired(record, window, closeMs);
      const result = isLate
        ? null
        : state.add(record, window, state.store.fetch(key, window.start()));
      const event = { key, timestamp: record.timestamp(), window, isLate, result };
      this.#history?.add(event, state.streamTime.value);
    }
    if (this.#aggregation.isFinal) this.#emitClosed(state, record, closeMs);
  }

  #emitClosed(state: WindowedState, record: Record<unknown, unknown>, closeMs: number): void {
    const { sizeMs } = this.#windows;
    state.emitClosed(record, closeMs, (lastCloseMs) => ({
      fromMs: lastCloseMs === -1 ? 0 : Math.max(0, lastCloseMs - sizeMs) + 1,
      toMs: closeMs - sizeMs,
    }));
  }
}
