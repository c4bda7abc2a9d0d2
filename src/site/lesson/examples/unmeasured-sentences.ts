// A sentence that quotes a value is left out while the recording lacks that value.

/** What `<Measured>` renders without a value. */
export const missingValue = '<!--unmeasured-->';

const tag = /(<(?:"[^"]*"|[^">])*>)/;
const inlineTag = /^<\/?(a|abbr|b|button|code|del|dfn|em|i|kbd|mark|small|span|strong|su[bp])[\s>]/;
const emptyTag = /^<(!--|(br|img|wbr)\b)/;
const abbreviation = /\b(?:[Aa]pprox|[Aa]vg|ca|cf|e\.g|[Ff]ig|i\.e|incl|[Mm]ax|[Mm]in|No|resp|vs)/;
const sentenceEnd = new RegExp(`(?<=(?<!${abbreviation.source})[.!?][”)]?\\s(?![a-z])|[。！？])`);
const emptyCallout =
  /<div class="aside"[^>]*>\s*<p class="aside-title"(?:(?!<\/p>).)*<\/p>\s*<\/div>/gs;

/** Takes a lesson's HTML. A sentence ends at a full stop outside of inline elements, or with its block. */
export function withoutUnmeasuredSentences(html: string): string {
  if (!html.includes(missingValue)) return html;
  const parts: string[] = [''];
  const append = (text = ''): void => void parts.push(`${parts.pop()}${text}`);
  let depth = 0;
  for (const token of html.split(tag)) {
    if (inlineTag.test(token)) depth += token.startsWith('</') ? -1 : 1;
    if (depth > 0 || inlineTag.test(token) || emptyTag.test(token)) append(token);
    else if (token.startsWith('<')) parts.push(token, '');
    else {
      // The added character makes `split` see a sentence that ends with the token.
      const [rest, ...next] = `${token}<`.split(sentenceEnd).map((text) => text.replace(/<$/, ''));
      append(rest);
      parts.push(...next);
    }
  }
  const isCell = (at: number): boolean =>
    /^<td\b/.test(parts[at - 1] ?? '') && parts[at + 1] === '</td>';
  return parts
    .map((part, at) =>
      part.includes(missingValue) ? hiddenMarksOf(part) + (isCell(at) ? '–' : '') : part,
    )
    .join('')
    .replaceAll(/<(p|li)>\s*<\/\1>/g, '')
    .replaceAll(emptyCallout, '');
}

/** The next recording follows the page's marks, so they stay without their words. */
function hiddenMarksOf(sentence: string): string {
  const marks = sentence.split(tag).filter((token) => /^<a .* data-mark\b/s.test(token));
  return marks.map((mark) => `${mark.replace('<a', '<a hidden')}</a>`).join('');
}
