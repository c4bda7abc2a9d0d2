import { codePointName, findStraySigns } from '../../base/wide-punctuation.ts';
import { type FindingWords, withValues } from './check-texts.ts';
import type { ExecResult } from './lab-reader.ts';

/** Puts what Kafka's tools print into the learner's words. */

interface Output {
  readonly stdout: string;
  /** The line that has matched, or the sum. */
  readonly line: string | undefined;
}

/** Messages of tools. The groups are the values of the words. */
const messages: readonly (readonly [RegExp, keyof FindingWords])[] = [
  [/Topic '.*' does not exist|Could not match any topic|UnknownTopicOrPartition/, 'foundNoTopic'],
  [/Consumer group '.*' does not exist/, 'foundNoGroup'],
  [
    /could not be established|Timed out waiting for a node|Request METADATA failed/,
    'foundNoResponse',
  ],
  [/Consumer group '.*' is rebalancing/, 'foundRebalancing'],
  [/([^\s:']+)'?: No such file or directory/, 'foundMissing'],
  [/NoSuchFileException: (\S+)/, 'foundMissing'],
  [/^(\S+): not written in this cluster$/m, 'foundStale'],
];

interface Worded {
  readonly exec?: string;
  readonly found?: string | undefined;
}

/** Describes the output of a check's command, or the text of its file. */
export function describeFinding(check: Worded, output: Output, words: FindingWords): string {
  const message = describeMessage(output.line ?? output.stdout, words);
  if (message !== undefined) return message;
  const line = output.line ?? lastLine(output.stdout);
  const own = withNumbersOf(line, check.found);
  if (own !== undefined) return own;
  if (!check.exec?.includes('print.key=true')) return line;
  const record = describeRecord(line, words);
  const isOneOfMany = output.line === undefined && output.stdout.trim().includes('\n');
  return isOneOfMany ? withValues(words.foundOtherRecords, [record]) : record;
}

/** Puts the numbers of a line into a lesson's sentence. Returns undefined if there are too few. */
export function withNumbersOf(line: string, sentence: string | undefined): string | undefined {
  // The hyphen in a name such as `orders-0` is no sign.
  const numbers = line.match(/(?:(?<=^|[\s=:,([])-)?\b\d+(?:\.\d+)?\b/g) ?? [];
  if (sentence === undefined || sentence.includes(`{${numbers.length + 1}}`)) return undefined;
  return withValues(sentence, numbers);
}

const timedOutExitCode = 124;

/** Says why a command has printed nothing. */
export function describeSilence({ stderr, exitCode }: ExecResult, words: FindingWords): string {
  if (stderr.includes('Processed a total of ')) return words.foundNoRecords;
  if (exitCode === timedOutExitCode) return words.foundNoResponse;
  return describeMessage(stderr, words) ?? (lastLine(stderr) || words.foundNothing);
}

/** Returns the last line that is not empty. Tools print the cause of an error last. */
export function lastLine(text: string): string {
  return text.split('\n').findLast((line) => line.trim() !== '') ?? '';
}

function describeMessage(text: string, words: FindingWords): string | undefined {
  for (const [pattern, name] of messages) {
    const match = pattern.exec(text);
    if (match !== null) return withValues(words[name], match.slice(1));
  }
  return undefined;
}

/** Names the missing parts in a line of the console consumer. */
export function describeRecord(line: string, words: FindingWords): string {
  return line
    .replace(/^null(?=\t)/, words.foundNoKey)
    .replace(/^(?=\t)/, words.foundEmptyKey)
    .replace(/\tnull$/, `\t${words.foundNoValue}`);
}

/** Returns the line in which the first match of a pattern begins. */
export function matchingLine(text: string, pattern: string): string | undefined {
  const index = text.search(new RegExp(pattern, 'm'));
  if (index < 0) return undefined;
  const end = text.indexOf('\n', index);
  return text.slice(text.lastIndexOf('\n', index - 1) + 1, end === -1 ? undefined : end);
}

/** Adds the name of the first stray sign in `source` to a finding, because the quoted text looks right. */
export function withStraySign(found: string, source: string, words: FindingWords): string {
  const [stray] = findStraySigns(source);
  if (stray === undefined) return found;
  const { sign, ascii } = stray;
  const note = ascii
    ? withValues(words.foundWideSign, [sign, ascii])
    : withValues(words.foundInvisibleSign, [codePointName(sign)]);
  return `${found} ${note}`;
}
