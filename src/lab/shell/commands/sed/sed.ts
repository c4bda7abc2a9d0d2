import type { CommandContext } from '../../command.ts';
import { LineWriter, OutputCollector } from '../../streams.ts';
import { pathOf, readProgram, statOf, writeFile } from '../support/files.ts';
import { ToolError, tool } from '../support/tool.ts';
import { SedFiles } from './sed-files.ts';
import { SedMachine } from './sed-machine.ts';
import { parseSed } from './sed-script.ts';

export const sed = tool(
  `[OPTION]... {script} [input-file]...
Edit text line by line.
  -n, --quiet, --silent  -e, --expression=SCRIPT  -f, --file=FILE  -E, -r, --regexp-extended
  -i, --in-place[=SUFFIX]  --suffix=SUFFIX  -s, --separate  -z, --null-data  -u, --unbuffered
Accepted without effect:  --follow-symlinks`,
  async (ctx, options) => {
    const { program, operands } = await readProgram(ctx, options, 'no script specified');
    const isQuiet = options.has('n') || program.startsWith('#n\n');
    const commands = parseSed(program, options.has('E'));
    const run = async (names: readonly string[], writer: LineWriter) => {
      const files = new SedFiles(ctx, names, { writer, lineEnd: options.has('z') ? '\0' : '\n' });
      const machine = new SedMachine(commands, isQuiet, files);
      await machine.run();
      await files.finish();
      return machine.exitStatus || files.status;
    };
    if (options.has('i') && operands.length === 0) throw new ToolError('no input files', 4);
    if (!options.has('i', 's') || operands.length === 0)
      return run(operands, new LineWriter(ctx.stdout));
    let status = 0;
    for (const name of operands) {
      const output = new OutputCollector();
      const fileStatus = await run([name], new LineWriter(options.has('i') ? output : ctx.stdout));
      status = fileStatus || status;
      if (output.isCut)
        throw new ToolError(`couldn't edit ${name}: the result is larger than 64 MiB`, 4);
      if (options.has('i') && fileStatus !== 2)
        await replaceFile(ctx, name, output.text, options.value('suffix') ?? options.value('i'));
    }
    return status;
  },
);

async function replaceFile(ctx: CommandContext, name: string, text: string, suffix = '') {
  const path = pathOf(ctx, name);
  const { mode } = await statOf(ctx, name);
  const { files } = ctx.host;
  // A full disk must not cost the old content.
  const temporary = `${path}.sed${ctx.host.pid}`;
  await writeFile(ctx, temporary, text).catch(async (error: unknown) => {
    await files.remove(temporary);
    throw error;
  });
  if (suffix !== '') await files.rename(path, path + suffix);
  await files.rename(temporary, path);
  await ctx.host.attributes?.setMode(path, mode);
}
