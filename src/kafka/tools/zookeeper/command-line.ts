import { pathProblem } from '../../zookeeper/wire/znode-path.ts';

/** Thrown for an invalid or unsupported command. The shell prints the message and reads the next line. */
export class CommandError extends Error {
  override readonly name = 'CommandError';
}

/** The arguments of a command of `zookeeper-shell.sh`. The methods throw CommandError. */
export class CommandLine {
  readonly operands: string[] = [];
  readonly #options = new Map<string, string>();
  readonly #usage: string;

  /** The usage line also defines the options: `[-s]` is a flag, and `[-v version]` has a value. */
  constructor(usage: string, args: readonly string[]) {
    this.#usage = usage;
    const rest = [...args];
    for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
      if (!/^-[a-zA-Z]+$/.test(word)) this.operands.push(word);
      else if (usage.includes(`[${word} `)) this.#options.set(word, rest.shift() ?? this.#refuse());
      else if (usage.includes(word)) this.#options.set(word, '');
      else
        throw new CommandError(
          `org.apache.commons.cli.UnrecognizedOptionException: Unrecognized option: ${word}`,
        );
    }
  }

  has(option: string): boolean {
    return this.#options.has(option);
  }

  value(option: string): string | undefined {
    return this.#options.get(option);
  }

  /** Returns -1 if the option is missing. */
  number(option: string): number {
    const text = this.value(option) ?? '-1';
    return /^-?\d{1,9}$/.test(text) ? Number(text) : this.#refuse();
  }

  operand(index: number): string {
    return this.operands[index] ?? this.#refuse();
  }

  /** Returns the first operand. It must be a valid path after `suffix` is added. */
  path(suffix = ''): string {
    const problem = pathProblem(this.operand(0) + suffix);
    if (problem !== undefined) throw new CommandError(problem);
    return this.operand(0);
  }

  #refuse(): never {
    throw new CommandError(this.#usage);
  }
}
