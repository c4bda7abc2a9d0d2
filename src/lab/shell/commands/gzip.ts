import { gunzipSync, gzipSync } from 'fflate';
import { forEachName, pathOf, readInput, writeFile } from './support/files.ts';
import { ToolError, tool } from './support/tool.ts';

export const gzip = tool(
  `[OPTION]... [FILE]...
Compress or expand files.
  -d, --decompress  -c, --stdout  -k, --keep  -f, --force
  -1  -2  -3  -4  -5  -6  -7  -8  -9
Accepted without effect:  -v`,
  (ctx, options) => {
    const isExpanding = options.has('d') || /(gunzip|zcat)$/.test(ctx.name);
    const isFilter = options.has('c') || ctx.name.endsWith('zcat') || options.operands.length === 0;
    const level = Number(options.last(...'123456789') ?? 6) as 1 | 6 | 9;
    const names = options.operands.length === 0 ? ['-'] : options.operands;
    return forEachName(ctx, names, async (name) => {
      const bytes = await readInput(ctx, name);
      const result = isExpanding ? expand(bytes) : gzipSync(bytes, { level });
      if (isFilter) return ctx.stdout.write(result);
      if (isExpanding && !name.endsWith('.gz'))
        throw new ToolError(`${name}: unknown suffix -- ignored`);
      const target = isExpanding ? name.slice(0, -3) : `${name}.gz`;
      const isThere = (await ctx.host.files.stat(pathOf(ctx, target))) !== undefined;
      if (isThere && !options.has('f'))
        throw new ToolError(`${target} already exists;\tnot overwritten`);
      await writeFile(ctx, target, result);
      if (!options.has('k')) await ctx.host.files.remove(pathOf(ctx, name));
    });
  },
);

export function isGzip(bytes: Uint8Array): boolean {
  return bytes[0] === 0x1f && bytes[1] === 0x8b;
}

export function expand(bytes: Uint8Array): Uint8Array {
  try {
    return gunzipSync(bytes);
  } catch (error) {
    const message = isGzip(bytes) ? 'invalid compressed data' : 'not in gzip format';
    throw new ToolError(message, { cause: error });
  }
}

export { gzip as gunzip, gzip as zcat };
