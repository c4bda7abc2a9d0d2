import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { atExit } from '../../../testing/processes/at-exit.ts';
import { kafkaHome } from '../../../testing/processes/broker-process.ts';

export interface RunOptions {
  readonly cwd?: string;
  readonly input?: string;
  readonly env?: Readonly<Record<string, string>>;
}

/** Starts a program without blocking this process, which may serve its tokens. */
export function start(file: string, args: readonly string[], { cwd, input, env }: RunOptions = {}) {
  const child = spawn(file, args, { cwd, env: { ...process.env, ...env } });
  const exitTask = atExit(() => child.kill('SIGKILL'));
  let output = '';
  for (const stream of [child.stdout, child.stderr])
    stream.on('data', (chunk) => {
      output += chunk;
    });
  child.stdin.end(input);
  const ended = once(child, 'close').then(() => {
    exitTask.dispose();
    return { status: child.exitCode, output };
  });
  return { child, ended, output: () => output };
}

/** Runs one of our tools, such as `topics --list`. Its words have no spaces. */
export function runTool(line: string, options?: RunOptions) {
  const [name, ...args] = line.split(' ');
  return start(process.execPath, [join(kafkaHome, 'bin', `kafka-${name}.sh`), ...args], options)
    .ended;
}

/** Like `runTool`, but returns the output, and rejects if the tool fails. */
export async function toolOutput(line: string, options?: RunOptions): Promise<string> {
  const { status, output } = await runTool(line, options);
  if (status === 0) return output;
  throw new Error(`${line}: ${output}`);
}
