import { structuredPatch } from 'diff';
import { joinPath } from '../../../base/paths.ts';
import type { CommandContext } from '../command.ts';
import { formatDate } from '../format/date-format.ts';
import { readText } from '../streams.ts';
import { forEachInput, pathOf, print, statOf } from './support/files.ts';
import { type Options, tool, UsageError } from './support/tool.ts';

export const diff = tool(
  `[OPTION]... FILE1 FILE2
Compare FILES line by line.
  -u, --unified  -U LINES  -q, --brief  -s, --report-identical-files  -r, --recursive  -N, --new-file
  -i, --ignore-case  -w, --ignore-all-space  -b, --ignore-space-change  -B, --ignore-blank-lines`,
  (ctx, options) => {
    const [left, right, more] = options.operands;
    if (left === undefined || right === undefined)
      throw new UsageError(`missing operand after '${left ?? 'diff'}'`);
    if (more !== undefined) throw new UsageError(`extra operand '${more}'`);
    return compare(ctx, left, right, options);
  },
  { errorStatus: 2 },
);

/** Returns 0 when both are equal, 1 when they differ and 2 after an error. */
async function compare(ctx: CommandContext, left: string, right: string, options: Options) {
  const kindOf = async (name: string) => (await ctx.host.files.stat(pathOf(ctx, name)))?.kind;
  const isFolder = (await kindOf(left)) === 'directory' && (await kindOf(right)) === 'directory';
  if (isFolder) return compareFolders(ctx, left, right, options);
  const texts: string[] = [];
  const read = async (name: string) => {
    const isMissing = options.has('N') && name !== '-' && (await kindOf(name)) === undefined;
    const readOne = async ({ source }: { source: Parameters<typeof readText>[0] }) =>
      texts.push(await readText(source));
    return isMissing ? texts.push('') && 0 : forEachInput(ctx, [name], readOne, { failure: 2 });
  };
  const status = Math.max(await read(left), await read(right));
  const [a = '', b = ''] = texts;
  if (status !== 0) return status;
  const context = options.has('u') ? 3 : 0;
  const text = differences(a, b, options.number('U', context), options);
  if (text === '') {
    if (options.has('s')) await print(ctx, `Files ${left} and ${right} are identical\n`);
    return 0;
  }
  if (options.has('q')) await print(ctx, `Files ${left} and ${right} differ\n`);
  else {
    const headers = `${await header(ctx, '---', left)}${await header(ctx, '+++', right)}`;
    await print(ctx, (options.has('u', 'U') ? headers : '') + text);
  }
  return 1;
}

async function compareFolders(ctx: CommandContext, left: string, right: string, options: Options) {
  const list = async (name: string) =>
    (await ctx.host.files.list(pathOf(ctx, name))).map((entry) => entry.name);
  const [lefts, rights] = [await list(left), await list(right)];
  let status = 0;
  for (const name of [...new Set([...lefts, ...rights])].sort()) {
    const [a, b] = [joinPath(left, name), joinPath(right, name)];
    const only = lefts.includes(name) ? left : right;
    const isInBoth = lefts.includes(name) && rights.includes(name);
    if (!isInBoth && !options.has('N')) {
      status = 1;
      await print(ctx, `Only in ${only}: ${name}\n`);
    } else if (options.has('r') || (await statOf(ctx, joinPath(only, name))).kind === 'file') {
      status = Math.max(status, await compare(ctx, a, b, options));
    } else await print(ctx, `Common subdirectories: ${a} and ${b}\n`);
  }
  return status;
}

async function header(ctx: CommandContext, sign: string, name: string): Promise<string> {
  const stat = await ctx.host.files.stat(pathOf(ctx, name));
  const atMs = stat?.modifiedAtMs ?? ctx.host.clock.nowMs();
  return `${sign} ${name}\t${formatDate('%Y-%m-%d %H:%M:%S.%N %z', atMs)}\n`;
}

/** Returns the differences in the plain or the unified format; '' for equal texts. */
function differences(a: string, b: string, context: number, options: Options): string {
  const normalize = (text: string) => {
    const spaced = options.has('b') ? text.replace(/[ \t]+/g, ' ').replace(/ $/gm, '') : text;
    const joined = options.has('w') ? text.replace(/[ \t]+/g, '') : spaced;
    return options.has('i') ? joined.toLowerCase() : joined;
  };
  const { hunks } = structuredPatch('', '', normalize(a), normalize(b), '', '', { context });
  const [lefts, rights] = [a.split('\n'), b.split('\n')];
  return hunks
    .map((hunk) => {
      let [left, right] = [hunk.oldStart - 1, hunk.newStart - 1];
      // The lines as they are written, not as they are compared.
      const lines = hunk.lines.map((line) => {
        const sign = line.charAt(0);
        if (sign === '\\') return line;
        const text = sign === '+' ? rights[right] : lefts[left];
        if (sign !== '+') left++;
        if (sign !== '-') right++;
        return sign + (text ?? '');
      });
      const isBlank = lines.every((line) => /^( |[-+]\s*$)/.test(line));
      if (options.has('B') && isBlank) return '';
      return options.has('u', 'U') ? unifiedHunk(hunk, lines) : plainHunk(hunk, lines);
    })
    .join('');
}

interface Hunk {
  readonly oldStart: number;
  readonly oldLines: number;
  readonly newStart: number;
  readonly newLines: number;
}

function unifiedHunk(hunk: Hunk, lines: readonly string[]): string {
  const range = (start: number, count: number) =>
    count === 1 ? String(start) : `${count === 0 ? start - 1 : start},${count}`;
  const places = `-${range(hunk.oldStart, hunk.oldLines)} +${range(hunk.newStart, hunk.newLines)}`;
  return `@@ ${places} @@\n${lines.map((line) => `${line}\n`).join('')}`;
}

function plainHunk(hunk: Hunk, lines: readonly string[]): string {
  const range = (start: number, count: number) => {
    if (count === 0) return String(start - 1);
    return count === 1 ? String(start) : `${start},${start + count - 1}`;
  };
  const changed = hunk.newLines === 0 ? 'd' : 'c';
  const letter = hunk.oldLines === 0 ? 'a' : changed;
  const [old, now] = [range(hunk.oldStart, hunk.oldLines), range(hunk.newStart, hunk.newLines)];
  const shown = lines.map((line) => `${line.replace(/^-/, '< ').replace(/^\+/, '> ')}\n`);
  if (letter === 'c')
    shown.splice(
      lines.findIndex((line) => line.startsWith('+')),
      0,
      '---\n',
    );
  return `${old}${letter}${now}\n${shown.join('')}`;
}
