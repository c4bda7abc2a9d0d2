/** A file cannot be read as it was saved. The message has the line and the cause, but no value. */
export class TextFileError extends Error {
  override readonly name = 'TextFileError';
  constructor(line: number, problem: string) {
    super(`line ${line}: ${problem}`);
  }
}

const utf8 = new TextDecoder('utf-8', { fatal: true });

/**
 * Decodes a file that a person saved as UTF-8 or UTF-16. Windows PowerShell writes UTF-16. Throws
 * TextFileError for a line in another encoding, unless `acceptsLatin1` accepts its ISO 8859-1 reading.
 */
export function decodeTextFile(
  bytes: Uint8Array,
  acceptsLatin1?: (line: string) => boolean,
): string {
  refuseMixedEncodings(bytes);
  return decodeText(bytes, acceptsLatin1);
}

/** Like `decodeTextFile`, for data in which zero bytes are no mistake. */
export function decodeText(
  bytes: Uint8Array,
  acceptsLatin1: (line: string) => boolean = () => false,
): string {
  const wide = utf16Of(bytes);
  const text = wide === undefined ? fromUtf8(bytes) : new TextDecoder(wide).decode(bytes);
  if (text !== undefined) return text;
  const lines: string[] = [];
  for (let start = 0; start < bytes.length; ) {
    const line = bytes.subarray(start, bytes.indexOf(0x0a, start) + 1 || bytes.length);
    const decoded = fromUtf8(line);
    const read = decoded ?? Array.from(line, (byte) => String.fromCharCode(byte)).join('');
    lines.push(read);
    if (decoded === undefined && !acceptsLatin1(read)) {
      throw new TextFileError(
        lines.length,
        'the text has another encoding, such as GBK. Save the file as UTF-8',
      );
    }
    start += line.length;
  }
  return lines.join('');
}

/**
 * Throws TextFileError if only a part of the file is UTF-16. In Windows PowerShell, `>>` appends UTF-16 to any file, and
 * `Add-Content` appends single bytes. The appended lines would be read as unknown names, and so have no effect.
 */
function refuseMixedEncodings(bytes: Uint8Array): void {
  const wide = utf16Of(bytes);
  const at = wide === undefined ? bytes.indexOf(0) : narrowPartOf(bytes, wide);
  if (at < 0) return;
  const lineAt = (offset: number): number =>
    new TextDecoder(wide).decode(bytes.subarray(0, offset)).split('\n').length;
  // The second byte of a line break in UTF-16 makes a line that looks empty.
  const [first, last] = [lineAt(at), lineAt(wide === undefined ? bytes.lastIndexOf(0) : at)];
  const lines = first === last ? 'this line' : `lines ${first} to ${last}`;
  throw new TextFileError(
    first,
    `the file mixes UTF-16 with another encoding, as after >> in PowerShell. Delete ${lines}, type the text again, and save the file as UTF-8`,
  );
}

/** Returns where a UTF-16 file continues with single bytes, or -1. Read as UTF-16, they would look like Chinese. */
function narrowPartOf(bytes: Uint8Array, encoding: string): number {
  const single = new TextDecoder('utf-8').decode(bytes.map((byte) => Math.min(byte, 0x7f)));
  const lineBreak = encoding === 'utf-16le' ? '\n\0' : '\0\n';
  const setting = new RegExp(
    `(?<=${lineBreak})[\\s-]{0,40}[a-z][\\w.-]{3,200} ?(=|: )|[ -~]{8}\r\n`,
  );
  const at = single.search(setting);
  return at < 0 && bytes.length % 2 === 1 ? bytes.length - 1 : at;
}

/** Recognizes UTF-16 by its byte order mark, or by two ASCII characters at the start. */
function utf16Of([a, b, c, d]: Uint8Array): string | undefined {
  if ((a === 0xff && b === 0xfe) || (a && b === 0 && c && d === 0)) return 'utf-16le';
  if ((a === 0xfe && b === 0xff) || (a === 0 && b && c === 0 && d)) return 'utf-16be';
  return undefined;
}

function fromUtf8(bytes: Uint8Array): string | undefined {
  try {
    return utf8.decode(bytes);
  } catch {
    return undefined;
  }
}
