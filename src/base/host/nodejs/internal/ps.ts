import { execFile } from 'node:child_process';
import { ProcessError, type ProcessInfo } from '../../../program.ts';

/** Lists processes with POSIX `ps`, for hosts without /proc. Arguments with blanks are split. */
export function listWithPs(): Promise<readonly ProcessInfo[]> {
  return new Promise((resolve, reject) => {
    execFile('ps', ['-A', '-o', 'pid=,ppid=,args='], { maxBuffer: 2 ** 26 }, (error, stdout) => {
      if (error !== null) return reject(new ProcessError('ps failed', { cause: error }));
      resolve(stdout.split('\n').filter(Boolean).map(parsePsLine));
    });
  });
}

/** Node and one of our scripts. A blank belongs to their paths unless a new path or an option follows it. A lone `-` is no option. */
const scriptPattern =
  /^(node|\/(?:\S| (?!\/|-\S))*?\/node) (?!-)((?:\S| (?!\/|-\S))*?(?:\.sh|\/jps))(?= |$)(.*)/;

export function parsePsLine(line: string): ProcessInfo {
  const [pid = '0', parentPid = '0', ...words] = line.trim().split(/\s+/);
  const [, node, script, args = ''] = scriptPattern.exec(words.join(' ')) ?? [];
  const command = node && script ? [node, script, ...args.split(' ').slice(1)] : words;
  return { pid: Number(pid), parentPid: Number(parentPid), command, startedAtMs: 0 };
}
