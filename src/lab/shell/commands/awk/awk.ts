import type { CommandContext } from '../../command.ts';
import { readProgram } from '../support/files.ts';
import { ToolError, tool } from '../support/tool.ts';
import { AwkFiles } from './awk-files.ts';
import { lexAwk, unescapeAwk } from './awk-lexer.ts';
import { AwkProgram } from './awk-program.ts';
import { AwkState } from './awk-state.ts';
import { AwkError, inputValue } from './awk-value.ts';

const usage = "usage: awk [-F fs] [-v var=value] ['program' | -f file] [file ...]";

export const awk = tool(
  `[OPTION]... 'program' [FILE]...
Scan files for patterns and process them.
  -F, --field-separator=FS  -v, --assign=NAME  -f, --file=FILE`,
  async (ctx, options) => {
    const { program, operands } = await readProgram(ctx, options, usage);
    const state = new AwkState();
    const files = new AwkFiles(ctx, state, operands);
    const separator = options.value('F');
    if (separator !== undefined) state.set('FS', unescapeAwk(separator));
    setSurroundings(state, ctx, ['awk', ...operands]);
    try {
      for (const assignment of options.values('v')) files.assign(assignment);
      const run = new AwkProgram(lexAwk(program), state, files).parse().run();
      return await run.finally(() => files.finish());
    } catch (error) {
      if (!(error instanceof AwkError)) throw error;
      throw new ToolError(error.message, { cause: error });
    }
  },
  { stopsAtOperand: true, errorStatus: 2 },
);

function setSurroundings(state: AwkState, ctx: CommandContext, args: readonly string[]): void {
  for (const [name, value] of Object.entries(ctx.env))
    state.array('ENVIRON').set(name, inputValue(value));
  for (const [at, arg] of args.entries()) state.array('ARGV').set(String(at), inputValue(arg));
  state.set('ARGC', args.length);
}

export { awk as gawk };
