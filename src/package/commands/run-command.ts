import type { ExitCode } from '../../base/program.ts';
import { StartError } from '../../base/start-error.ts';
import { Arguments, type Command, print, UsageError } from './command.ts';

const usageExitCode = 2;
export const isHelp = (word: string) => word === '--help' || word === '-h';

/** Runs a command, or prints its help. `call` is what the user types before the flags. */
export async function runCommand(
  call: string,
  command: Command,
  words: readonly string[],
): Promise<ExitCode> {
  if (!words.some(isHelp)) return await command.run(new Arguments(words, command));
  print(helpOf(call, command));
  return 0;
}

/** Ends the process when the command has ended. An expected error becomes one line. */
export async function exitAfter(running: Promise<ExitCode>): Promise<never> {
  const exitCode = await running.catch((error: Error) => {
    const isExpected =
      error instanceof UsageError || error instanceof StartError || 'code' in error;
    if (!isExpected) throw error;
    process.stderr.write(`brokerlab: ${error.message}\n`);
    return error instanceof UsageError ? usageExitCode : 1;
  });
  await new Promise((resolve) => process.stdout.write('', resolve));
  process.exit(exitCode);
}

function helpOf(call: string, { summary, operands = '', flags }: Command): string {
  const rows = Object.entries(flags).map(
    ([flag, [value, help]]) => `  ${`--${flag} ${value}`.padEnd(30)}${help}`,
  );
  return [`Usage: ${call} [FLAGS] ${operands}`.trim(), summary, '', ...rows].join('\n');
}
