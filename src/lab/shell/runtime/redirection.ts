import { withErrorText } from '../../../base/error-text.ts';
import { resolvePath } from '../../../base/paths.ts';
import type { Redirection } from '../language/syntax.ts';
import { sourceOf } from '../streams.ts';
import { openForReading, openForWriting } from './devices.ts';
import type { Environment } from './environment.ts';
import { expandText, expandWords } from './expander.ts';
import { type FileTable, OpenFile } from './open-file.ts';

/**
 * Applies redirections to `files`, left to right. Reports the first that fails and returns false. The descriptor of
 * `{name}>file` outlives the command, so it goes to `lasting`, too.
 */
export async function applyRedirections(
  env: Environment,
  redirections: readonly Redirection[],
  files: FileTable,
  lasting: FileTable,
): Promise<boolean> {
  for (const redirection of redirections) {
    const { variable, target } = redirection;
    const descriptor =
      variable === undefined
        ? redirection.descriptor
        : descriptorFor(env, variable, target.text === '-');
    const failure = await applyOne(env, { ...redirection, descriptor }, files);
    if (variable !== undefined) {
      const file = files.get(descriptor);
      await (file ? lasting.set(descriptor, file.retain()) : lasting.close(descriptor));
    }
    if (failure === undefined) continue;
    await env.complain(failure);
    return false;
  }
  return true;
}

/** Returns the descriptor of `{name}>&-`, or assigns a free one to the variable. */
function descriptorFor(env: Environment, variable: string, isClosing: boolean): number {
  if (isClosing) return Number(env.variables.get(variable));
  let descriptor = 10;
  while (env.files.get(descriptor) !== undefined) descriptor++;
  env.variables.set(variable, String(descriptor));
  return descriptor;
}

/** Returns the message when the redirection fails. */
async function applyOne(
  env: Environment,
  { operator, descriptor, target }: Redirection,
  files: FileTable,
): Promise<string | undefined> {
  if (operator === '<<' || operator === '<<<') {
    const text = `${await expandText(env, target)}${operator === '<<<' ? '\n' : ''}`;
    await files.set(descriptor, new OpenFile({ source: sourceOf(text) }));
    return undefined;
  }
  const [name, second] = await expandWords(env, [target]);
  if (name === undefined || second !== undefined) return `${target.text}: ambiguous redirect`;
  if (/^[<>]&$/.test(operator) && /^(\d+-?|-)$/.test(name))
    return copyDescriptor(files, descriptor, name);
  return openOrExplain(env, { operator, descriptor, name }, files);
}

interface FileRedirection {
  readonly operator: string;
  readonly descriptor: number;
  readonly name: string;
}

async function openOrExplain(env: Environment, redirection: FileRedirection, files: FileTable) {
  const { operator, name } = redirection;
  const path = resolvePath(env.cwd, name);
  const isGuarded = operator === '>' && env.options.noclobber;
  if (isGuarded && (await env.host.files.stat(path))?.kind === 'file')
    return `${name}: cannot overwrite existing file`;
  return await openTarget({ ...redirection, path }, env, files).then(
    () => undefined,
    withErrorText(async (text) => {
      if (name.startsWith('/dev/tcp/')) await env.complain(`connect: ${text}`);
      return `${name}: ${text}`;
    }),
  );
}

/** `2>&1`, `3>&-`, `4<&3-`. */
async function copyDescriptor(files: FileTable, descriptor: number, name: string) {
  const source = Number.parseInt(name, 10);
  const file = files.get(source);
  if (name === '-') await files.close(descriptor);
  else if (file === undefined) return `${source}: Bad file descriptor`;
  else if (source !== descriptor) await files.set(descriptor, file.retain());
  if (/^\d+-$/.test(name)) await files.close(source);
  return undefined;
}

async function openTarget(
  { operator, descriptor, path }: { operator: string; descriptor: number; path: string },
  { host }: Environment,
  files: FileTable,
): Promise<void> {
  const place = { host, files };
  if (operator === '<') return files.set(descriptor, await openForReading(path, place));
  if (operator === '<>') return files.set(descriptor, await openForWriting(path, 'update', place));
  const file = await openForWriting(path, operator.endsWith('>>') ? 'append' : 'truncate', place);
  // `&>`, `&>>` and `>& file` take both outputs.
  const isBoth = operator.includes('&');
  if (isBoth) await files.set(2, file.retain());
  await files.set(isBoth ? 1 : descriptor, file);
}
