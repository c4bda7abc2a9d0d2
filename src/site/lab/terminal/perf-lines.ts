/** The mark with which a shell announces a command. See `shell/interactive/terminal-marks.ts`. */
const commandMark = /\]133;C;[^;]*;cmdline_url=([\w%.!~*'()-]*)/;
const perfTool = /kafka-(producer|consumer)-perf-test/;
const resultLine = /MB\/sec|^\d{4}-\d\d-\d\d /;
/** Longer than any mark of a command. */
const lineLengthMax = 32_000;

/** Finds the results of the perf tools in a terminal's output, each with the command that printed it. */
export class PerfLines {
  readonly #onLine: (line: string, command: string) => void;
  #command = '';
  #unfinished = '';

  constructor(onLine: (line: string, command: string) => void) {
    this.#onLine = onLine;
  }

  /** A background perf test keeps printing results while other commands run. */
  begin(command: string): void {
    const isInBackground = perfTool.test(this.#command) && this.#command.endsWith('&');
    if (isInBackground && !perfTool.test(command)) return;
    this.#command = command.replaceAll(/[ \t]*\\\n\s*/g, ' ').trim();
  }

  read(output: string): void {
    const lines = (this.#unfinished + output).split('\n');
    this.#unfinished = lines.pop()?.slice(-lineLengthMax) ?? '';
    for (const line of lines) this.#readLine(line);
  }

  #readLine(line: string): void {
    const marked = commandMark.exec(line)?.[1];
    if (marked !== undefined) this.begin(new URLSearchParams(`c=${marked}`).get('c') ?? '');
    const printed = line.slice(line.lastIndexOf('\u0007') + 1).trim();
    // `set -x` shows the commands of a script or a loop with their values.
    if (/^\++ /.test(printed) && perfTool.test(printed)) this.begin(printed.replace(/^\++ /, ''));
    else if (resultLine.test(printed)) this.#onLine(printed, this.#command);
  }
}
