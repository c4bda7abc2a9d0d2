import type { Span } from './record-scan.ts';

/** It has to fit into a URL. This is enough for some 400 partitions. */
const lengthMax = 6_000;
const radix = 36;

/** Writes the spans as a short text. Returns undefined if there are none, or too many. */
export function resumeTokenOf(spans: readonly Span[]): string | undefined {
  const token = spans
    .map(({ partition, first, end }) =>
      [partition, first, end - first].map((each) => each.toString(radix)).join('.'),
    )
    .join('_');
  return token === '' || lengthMax < token.length ? undefined : token;
}

/** Returns undefined for a text that `resumeTokenOf` has not written. */
export function spansIn(token: string): readonly Span[] | undefined {
  const parts = token.split('_');
  if (
    lengthMax < token.length ||
    !parts.every((part) => /^[\da-z]{1,4}(\.[\da-z]{1,11}){2}$/.test(part))
  )
    return undefined;
  return parts.map((part) => {
    const [partition = 0, first = 0, length = 0] = part
      .split('.')
      .map((each) => Number.parseInt(each, radix));
    return { partition, first, end: first + length };
  });
}
