import { knownOptions, Options, ToolError } from './commands/support/tool.ts';

const known = knownOptions(
  '  -c  -i  -l, --login  -s  -e  -f  -u  -x  -a  -C  -m  -v  -n  -E  -o NAME  --norc  --noprofile  --posix',
);

/** The arguments of `bash`. */
export interface ShellArguments {
  readonly options: Options;
  /** The arguments for `set`. */
  readonly settings: readonly string[];
  /** After `-c`. */
  readonly command?: string;
  readonly script?: string;
  /** `$0`. */
  readonly name?: string;
  readonly positional: readonly string[];
}

/** Throws ToolError. */
export function parseShellArguments(args: readonly string[]): ShellArguments {
  const options = new Options(args, known, { stopsAtOperand: true });
  const letters = [...'efuxaCmvnE'].filter((letter) => options.has(letter));
  const named = options.values('o').flatMap((name) => ['-o', name]);
  const settings = [...letters.map((letter) => `-${letter}`), ...named];
  const operands = options.operands[0] === '-' ? options.operands.slice(1) : options.operands;
  const [first, ...rest] = operands;
  if (options.has('c')) {
    const [name = 'bash', ...positional] = rest;
    if (first === undefined) throw new ToolError('-c: option requires an argument');
    return { options, settings, command: first, name, positional };
  }
  if (first === undefined || options.has('s')) return { options, settings, positional: operands };
  return { options, settings, script: first, name: first, positional: rest };
}
