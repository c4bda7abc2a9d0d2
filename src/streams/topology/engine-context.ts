import type { ProcessorContext } from './processor.ts';

/** Additional functions for the engine's own processors. */
export interface EngineContext<KForward = unknown, VForward = unknown>
  extends ProcessorContext<KForward, VForward> {
  /** By store: windows that closed up to this time have been forwarded. Committed with the offsets. */
  readonly emittedMs: Map<string, number>;
  /** Writes a line to the program's standard output. */
  print(line: string): void;
  /** Counts a skipped record and logs the reason. */
  skip(reason: string): void;
}
