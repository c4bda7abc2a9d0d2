import type { ExitCode } from '../../base/program.ts';
import { packageVersion } from '../package-root.ts';
import { StartError } from '../server-settings.ts';
import { Arguments, type Command, print, UsageError, unknown } from './command.ts';
import { runTool, toolNames } from './tools.ts';

type Commands = Readonly<Record<string, () => Promise<Command>>>;

const usageExitCode = 2;
const isHelp = (word: string) => word === '--help' || word === '-h';

/** Runs `brokerlab …` and ends the process. */
export async function runCommandLine(words: readonly string[], commands: Commands): Promise<never> {
  const exitCode = await run(words, commands).catch((error: Error) => {
    const isExpected =
      error instanceof UsageError || error instanceof StartError || 'code' in error;
    if (!isExpected) throw error;
    process.stderr.write(`brokerlab: ${error.message}\n`);
    return error instanceof UsageError ? usageExitCode : 1;
  });
  await new Promise((resolve) => process.stdout.write('', resolve));
  process.exit(exitCode);
}

async function run(
  [name = 'help', ...words]: readonly string[],
  commands: Commands,
): Promise<ExitCode> {
  const tool = name.replace(/\.(sh|bat)$/, '');
  if (toolNames().includes(tool)) return await runTool(tool, words);
  if (name === 'help' && 0 < words.length) return await run([...words, '--help'], commands);
  if (name === 'help' || isHelp(name)) print(await overview(commands));
  else if (name === '--version') print(packageVersion());
  else {
    const command = await new Map(Object.entries(commands)).get(name)?.();
    if (command === undefined)
      throw unknown('command', name, [...Object.keys(commands), ...toolNames()]);
    if (!words.some(isHelp)) return await command.run(new Arguments(words, command));
    print(helpOf(name, command));
  }
  return 0;
}

async function overview(commands: Commands): Promise<string> {
  const rows = await Promise.all(
    Object.entries(commands).map(
      async ([name, load]) => `  ${name.padEnd(8)}${(await load()).summary}`,
    ),
  );
  const tools = toolNames()
    .join(' ')
    .replace(/(.{1,76})( |$)/g, '  $1\n');
  return `Usage: brokerlab COMMAND [ARGUMENTS]\n\n${rows.join('\n')}\n\nKafka's tools:\n${tools}\nEach command has --help.`;
}

function helpOf(name: string, { summary, operands = '', flags }: Command): string {
  const rows = Object.entries(flags).map(
    ([flag, [value, help]]) => `  ${`--${flag} ${value}`.padEnd(30)}${help}`,
  );
  return [`Usage: brokerlab ${name} [FLAGS] ${operands}`.trim(), summary, '', ...rows].join('\n');
}
