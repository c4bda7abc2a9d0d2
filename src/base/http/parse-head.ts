import { type HeaderList, HttpError, type HttpHead, headerOf } from './http-message.ts';

/** Length of a body: a number of bytes, in chunks, or until the connection closes. */
export type BodyLength = number | 'chunked' | 'until-close';

const decoder = new TextDecoder('latin1');
const token = /^[!#$%&'*+.^_`|~0-9A-Za-z-]+$/;
const requestLine = /^([!#$%&'*+.^_`|~0-9A-Za-z-]+) ([\x21-\x7e]+) (HTTP\/1\.[01])$/;
const statusLine = /^(HTTP\/1\.[01]) (\d{3})(?: (.*))?$/;

/** Parses the first line and the headers (RFC 9112, 2 to 5). Throws HttpError. */
export function parseHead(
  bytes: Uint8Array,
  kind: 'request' | 'response',
  headersMax: number,
): HttpHead {
  const text = decoder.decode(bytes);
  const [first = '', ...lines] = text.trimEnd().split(/\r?\n/);
  const match = (kind === 'request' ? requestLine : statusLine).exec(first);
  if (match === null) {
    throw new HttpError(400, `expected the first line of an HTTP/1.1 ${kind}, got ${shown(first)}`);
  }
  if (headersMax < lines.length) {
    throw new HttpError(431, `${lines.length} headers; at most ${headersMax} are allowed`);
  }
  const firstLine = [match[1] ?? '', match[2] ?? '', match[3] ?? ''] as const;
  return { firstLine, headers: lines.map(parseHeader), text };
}

function parseHeader(line: string): readonly [string, string] {
  const colon = line.indexOf(':');
  const name = line.slice(0, colon);
  const value = line.slice(colon + 1).replace(/^[ \t]+|[ \t]+$/g, '');
  if (colon < 0 || !token.test(name) || hasControlCharacter(value)) {
    throw new HttpError(400, `expected a header "name: value", got ${shown(line)}`);
  }
  return [name, value];
}

function hasControlCharacter(value: string): boolean {
  for (let at = 0; at < value.length; at += 1) {
    const code = value.charCodeAt(at);
    if ((code < 32 && code !== 9) || code === 127) return true;
  }
  return false;
}

/** Quotes the beginning of a received line, so that it is safe to print. */
function shown(line: string): string {
  return JSON.stringify(line.slice(0, 60));
}

/**
 * Returns the length of the body (RFC 9112, 6.3). Throws HttpError if the headers are ambiguous. Otherwise an attacker
 * could hide a request in the body of another one (request smuggling).
 */
export function bodyLengthOf(head: HttpHead, kind: 'request' | 'response'): BodyLength {
  const coding = headerOf(head.headers, 'transfer-encoding');
  const length = contentLength(head.headers);
  if (coding !== undefined) {
    if (length !== undefined) {
      throw new HttpError(400, 'a message has Content-Length or Transfer-Encoding, not both');
    }
    if (coding.toLowerCase() === 'chunked') return 'chunked';
    if (kind === 'request') throw new HttpError(501, `Transfer-Encoding ${shown(coding)}`);
    return 'until-close';
  }
  return length ?? (kind === 'request' ? 0 : 'until-close');
}

function contentLength(headers: HeaderList): number | undefined {
  const values = headerOf(headers, 'content-length')?.split(/, */);
  if (values === undefined) return undefined;
  const [first = ''] = values;
  const length = Number(first);
  const isSound = /^\d+$/.test(first) && Number.isSafeInteger(length);
  if (isSound && values.every((value) => value === first)) return length;
  throw new HttpError(400, `Content-Length ${shown(values.join(', '))} is no length`);
}
