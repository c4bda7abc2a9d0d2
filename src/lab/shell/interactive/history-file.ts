import { FileError, readTextFile } from '../../../base/file-system.ts';
import { resolvePath } from '../../../base/paths.ts';
import { openForWriting } from '../runtime/devices.ts';
import type { Environment } from '../runtime/environment.ts';

/** Lines that are kept. */
export const historyMax = 1000;

function historyPath(env: Environment): string | undefined {
  const home = env.variables.get('HOME');
  const path =
    env.variables.get('HISTFILE') ?? (home === undefined ? undefined : `${home}/.bash_history`);
  return path === undefined ? undefined : resolvePath(env.cwd, path);
}

/** A shell that continues an earlier one gets that shell's last command in this variable. */
const lastCommandName = 'BROKERLAB_LAST_COMMAND';

export async function loadHistory(env: Environment): Promise<void> {
  const lines = await readHistory(env);
  const last = inOneLine(env.variables.get(lastCommandName) ?? '');
  env.variables.unset(lastCommandName);
  // The file tells whether the command is whole, and whether it was meant to be remembered.
  const at = lines.lastIndexOf(last);
  if (at !== -1) lines.push(...lines.splice(at, 1));
  env.session.history.push(...lines.slice(-historyMax));
}

async function readHistory(env: Environment): Promise<string[]> {
  const path = historyPath(env);
  if (path === undefined) return [];
  try {
    return (await readTextFile(env.host.files, path)).split('\n').filter((line) => line !== '');
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    return [];
  }
}

/** A line that ends in an operator, or in a keyword that is not an argument. */
const openEnd = /((?:^|;)\s*(?:do|then|else|case .* in)|(?<!\\)[|&;{(])[ \t]*\n\s*/gm;

/** Joins the lines of a command, with a semicolon only where the syntax takes one. */
function inOneLine(command: string): string {
  return command.replaceAll('\\\n', '').replaceAll(openEnd, '$1 ').replaceAll(/\n\s*/g, '; ');
}

/** Saves a line at once, so that a closed tab loses no line. An error while saving is ignored. */
export async function rememberLine(env: Environment, line: string): Promise<void> {
  const { history } = env.session;
  const entry = line.trimEnd();
  if (entry === '' || entry.startsWith(' ') || history.at(-1) === entry) return;
  history.push(entry);
  if (historyMax < history.length) history.shift();
  const path = historyPath(env);
  if (path === undefined) return;
  try {
    const file = await openForWriting(path, 'append', env);
    await file.sink?.write(`${inOneLine(entry)}\n`);
    await file.release();
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
  }
}

/**
 * Expands `!!`, `!n`, `!-n` and `!text` as bash does. Comments stay as they are, such as the first line of a script
 * that is pasted. Returns undefined where the history has no such line.
 */
export function expandHistory(line: string, history: readonly string[]): string | undefined {
  if (!line.includes('!')) return line;
  let isMissing = false;
  const quoted = /'[^']*'|\\.|(?<!\S)#.*|(?<![[$\w{])!(!|-?\d+|[A-Za-z./][\w./-]*)/g;
  const expanded = line.replace(quoted, (all, event: string | undefined) => {
    if (event === undefined) return all;
    const found = findEvent(event, history);
    if (found === undefined) isMissing = true;
    return found ?? all;
  });
  return isMissing ? undefined : expanded;
}

function findEvent(event: string, history: readonly string[]): string | undefined {
  if (event === '!') return history.at(-1);
  if (/^-?\d+$/.test(event)) {
    const number = Number(event);
    return number < 0 ? history.at(number) : history[number - 1];
  }
  return history.findLast((line) => line.startsWith(event));
}
