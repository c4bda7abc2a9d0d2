import { type Signal, signalNumbers } from '../../../base/program.ts';

/** The status of a process that writes to a closed pipe: 128 + SIGPIPE. */
export const brokenPipeStatus = 141;

export const signalNames = Object.keys(signalNumbers) as readonly Signal[];

/** `9`, `KILL`, `SIGKILL`; SIGSTOP is SIGTSTP here (Simplified: a program could catch the latter). */
export function parseSignal(text: string): Signal | undefined {
  const name = text.toUpperCase().replace(/^SIG/, '');
  if (name === 'STOP' || text === '19') return 'SIGTSTP';
  return signalNames.find(
    (signal) => signal === `SIG${name}` || text === String(signalNumbers[signal]),
  );
}
