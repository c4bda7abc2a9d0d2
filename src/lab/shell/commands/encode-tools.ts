import { md5, sha1 } from '@noble/hashes/legacy.js';
import { sha256, sha512 } from '@noble/hashes/sha2.js';
import { toHex } from '../../../base/hex.ts';
import type { Command } from '../command.ts';
import { readAll, readText } from '../streams.ts';
import { forEachInput, print } from './support/files.ts';
import { ToolError, tool } from './support/tool.ts';

export const base64 = tool(
  `[OPTION]... [FILE]
Base64 encode or decode FILE, or standard input.
  -d, --decode  -i, --ignore-garbage  -w, --wrap=COLUMNS`,
  (ctx, options) =>
    forEachInput(ctx, options.operands, async ({ source }) => {
      if (options.has('d')) {
        const text = (await readText(source)).replace(
          options.has('i') ? /[^A-Za-z0-9+/]/g : /\s/g,
          '',
        );
        if (!/^[A-Za-z0-9+/]*={0,2}$/.test(text)) throw new ToolError('invalid input');
        await ctx.stdout.write(Uint8Array.from(atob(text), (letter) => letter.charCodeAt(0)));
        return;
      }
      const bytes = await readAll(source);
      const text = btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''));
      const width = options.number('w', 76);
      const lines = width === 0 ? undefined : text.match(new RegExp(`.{1,${width}}`, 'g'));
      await print(ctx, lines?.map((line) => `${line}\n`).join('') ?? text);
    }),
);

function checksum(hash: (bytes: Uint8Array) => Uint8Array): Command {
  return tool(
    '[OPTION]... [FILE]...\nPrint checksums.\n  -b, --binary  -t, --text',
    (ctx, { operands }) =>
      forEachInput(ctx, operands, async ({ name, source }) => {
        await print(ctx, `${toHex(hash(await readAll(source)))}  ${name}\n`);
      }),
  );
}

export const md5sum = checksum(md5);
export const sha1sum = checksum(sha1);
export const sha256sum = checksum(sha256);
export const sha512sum = checksum(sha512);
