import type { Signal } from '../../base/program.ts';
import type { Scheduler } from '../../base/scheduler.ts';
import { stripEscapes } from '../../base/terminal/text-width.ts';
import { createPipe } from '../shell/pipe.ts';
import type { Terminal, TerminalSize } from '../shell/shell-host.ts';

const encoder = new TextEncoder();

/** A terminal for tests. Typed text goes through a line discipline, and output is kept as text. */
export class TestTerminal implements Terminal {
  output = {
    isTerminal: true,
    write: async (data: string | Uint8Array) => {
      const text = typeof data === 'string' ? data : this.#decoder.decode(data, { stream: true });
      this.text += text;
      for (const check of [...this.#waiting]) check();
    },
  };
  readonly input;
  text = '';
  foreground: number | 'shell' = 'shell';
  mode: 'raw' | 'cooked' = 'cooked';
  /** Receives the signals of keys such as Ctrl-C. The test connects it to its host. */
  onKeySignal: (signal: Signal, foreground: number | 'shell') => void = () => undefined;
  readonly #pipe = createPipe();
  readonly #decoder = new TextDecoder();
  readonly #waiting = new Set<() => void>();
  #line = '';

  constructor() {
    this.input = { isTerminal: true, read: () => this.#pipe.reader.read() };
  }

  size(): TerminalSize {
    return { columns: 80, rows: 24 };
  }

  onResize() {
    return { dispose: () => undefined };
  }

  setMode(mode: 'raw' | 'cooked'): void {
    this.mode = mode;
  }

  setForeground(group: number | 'shell'): void {
    this.foreground = group;
  }

  type(keys: string): void {
    if (this.mode === 'raw') {
      void this.#pipe.writer.write(encoder.encode(keys));
      return;
    }
    for (const key of keys) this.#cook(key);
  }

  #cook(key: string): void {
    const signals: Record<string, Signal> = {
      '\x03': 'SIGINT',
      '\x1a': 'SIGTSTP',
      '\x1c': 'SIGQUIT',
    };
    const signal = signals[key];
    if (signal !== undefined) {
      this.text += `^${String.fromCharCode(key.charCodeAt(0) + 64)}`;
      this.#line = '';
      this.onKeySignal(signal, this.foreground);
      return;
    }
    if (key === '\x04' && this.#line === '') {
      this.#pipe.writer.close();
      return;
    }
    this.text += key === '\r' ? '\r\n' : key;
    this.#line += key === '\r' ? '\n' : key;
    if (key !== '\r') return;
    void this.#pipe.writer.write(encoder.encode(this.#line));
    this.#line = '';
  }

  /** Without escape sequences, carriage returns, and the spaces with which the shell finds a new line. */
  get plain(): string {
    const newLine = `${' '.repeat(this.size().columns)}\r`;
    return stripEscapes(this.text)
      .replaceAll(newLine, '')
      .replaceAll('\r', '')
      .replaceAll('\u0018', '');
  }

  /**
   * Resolves when the text contains `expected` after position `from`. Rejects after a minute of the scheduler's time.
   */
  async waitFor(expected: string, from: number, scheduler: Scheduler): Promise<void> {
    const { promise, resolve, reject } = Promise.withResolvers<void>();
    const check = () => {
      if (this.plain.slice(from).includes(expected)) resolve();
    };
    this.#waiting.add(check);
    const timer = scheduler.after(60_000, () => {
      reject(
        new Error(`no ${JSON.stringify(expected)} in ${JSON.stringify(this.plain.slice(from))}`),
      );
    });
    check();
    await promise.finally(() => {
      timer.dispose();
      this.#waiting.delete(check);
    });
  }
}
