import type { EngineContext } from '../../topology/engine-context.ts';

const intervalConfig = '__emit.interval.ms.kstreams.windowed.aggregation__';
/**
 * The minimum wall-clock time between two searches for closed windows, in milliseconds. Same as in
 * Java.
 */
const defaultIntervalMs = 1000;

/** Decides when closed windows are forwarded (`EmitStrategy.onWindowClose`). */
export class FinalEmitter {
  readonly #context: EngineContext;
  readonly #storeName: string;
  #nextAtMs = 0;

  constructor(context: EngineContext, storeName: string) {
    this.#context = context;
    this.#storeName = storeName;
  }

  /** Windows that closed up to this time have been forwarded, also before a restart. -1 before the first. */
  get lastCloseMs(): number {
    return this.#context.emittedMs.get(this.#storeName) ?? -1;
  }

  set lastCloseMs(timeMs: number) {
    this.#context.emittedMs.set(this.#storeName, timeMs);
  }

  /** True if the interval is over and further windows may have closed. */
  isDue(closeMs: number): boolean {
    const nowMs = this.#context.currentSystemTimeMs();
    if (nowMs < this.#nextAtMs) return false;
    this.#nextAtMs =
      nowMs + Number(this.#context.appConfigs()[intervalConfig] ?? defaultIntervalMs);
    return this.lastCloseMs === -1 || this.lastCloseMs < closeMs;
  }
}
