import { failingWith, print, readInput, report } from './support/files.ts';
import { tool, UsageError } from './support/tool.ts';

export const cmp = tool(
  '[OPTION]... FILE1 [FILE2]\nCompare two files byte by byte.\n  -s, --quiet, --silent',
  async (ctx, options) => {
    const [left, right = '-'] = options.operands;
    if (left === undefined) throw new UsageError("missing operand after 'cmp'");
    const a = await readInput(ctx, left).catch(failingWith(left));
    const b = await readInput(ctx, right).catch(failingWith(right));
    const common = Math.min(a.length, b.length);
    const at = a.subarray(0, common).findIndex((byte, index) => byte !== b[index]);
    if (at === -1 && a.length === b.length) return 0;
    if (options.has('s')) return 1;
    if (at === -1)
      return report(ctx, `EOF on ${a.length === common ? left : right} after byte ${common}`);
    const line = a.subarray(0, at).filter((byte) => byte === 10).length + 1;
    await print(ctx, `${left} ${right} differ: byte ${at + 1}, line ${line}\n`);
    return 1;
  },
  { errorStatus: 2 },
);
