import { h } from 'preact';
import { mdxToMdast } from 'satteri';
import { expect, test } from 'vitest';
import { labFileSchema } from '../../../course/model/lesson.ts';
import { cuesOf } from '../../content/recording/cues.ts';
import { en } from '../../i18n/en/example.ts';
import { chooseExamples } from './choose-examples.ts';
import { fileExcerpt, outputExcerpt } from './excerpt.ts';
import { outputHtml } from './output-html.ts';
import { answerIn } from './recorded-answer.ts';
import { searchableText } from './searchable-text.ts';
import { staticHtml } from './static-html.ts';

const step = { checks: { up: { brokers: { atLeast: 1 } } } };
const lab = labFileSchema.parse({
  minutes: 1,
  machines: ['worker1'],
  terminals: { producer: 'worker1', consumer: 'worker1', program: 'worker1' },
  predictions: { slow: { measure: { run: 'p99Ms', only: '--topic slow' } } },
  steps: { one: step, two: step, task: step },
});
const command = '<Command run="ls" />';
const printed = (output, line = 'ls') => ({
  runs: [{ command: line, terminal: 'worker1', output }],
});
const numbered = (count) => Array.from({ length: count }, (_, at) => `line ${at}.`).join('\n');

function choose(steps, recording) {
  const mdx = Object.entries(steps).flatMap(([id, blocks]) => [
    `<Step id="${id}">`,
    ...blocks,
    '</Step>',
  ]);
  return chooseExamples({ lab, lang: 'en', cues: cuesOf(mdxToMdast(mdx.join('\n\n'))), recording });
}

test('long output shows eight lines around its mark, and the mark links to its line', () => {
  const { examples, targets } = choose(
    { one: [command, 'See <Mark output="line 20.">this</Mark>.'] },
    { one: [{}, printed(numbered(40))] },
  );
  const [output] = examples[0].outputs;
  expect(outputExcerpt(output).map(({ isShown, lines }) => [isShown, lines.length])).toEqual([
    [false, 17],
    [true, 8],
    [false, 15],
  ]);
  expect(outputHtml(output, en)).toContain(
    `id="${targets.get('one-1')}" class="is-marked">line 20.`,
  );
});

test('silence, confirmations, unwanted output and tasks get no example', () => {
  const chosen = choose(
    {
      one: [command, command, '<Command run="ls" noExample />'],
      task: [command, '<Mark output="x" />'],
    },
    {
      one: [{}, printed(''), printed('Created topic a.'), printed('noise')],
      task: [{}, printed('the cause')],
    },
  );
  expect(chosen).toMatchObject({ examples: [], problems: [] });
});

test('an example omits the lab’s notice about Java', () => {
  const notice = 'The lab has no JVM. It translates this program to JavaScript.';
  const { examples } = choose(
    { one: [command, command] },
    { one: [{}, printed(notice), printed(`${notice}\noffset 0`)] },
  );
  expect(examples.map(({ outputs }) => outputs[0].lines)).toEqual([['offset 0']]);
});

test('another terminal is shown if the step watches it or the text points at it', () => {
  const recording = {
    one: [{}, { ...printed(''), terminals: { 'worker1-2': 'a 1', 'worker1-3': 'log' } }],
  };
  const shown = (...blocks) =>
    choose({ one: blocks }, recording).examples.map((each) => each.otherTerminal);
  expect(shown(command)).toEqual(['worker1-2']);
  expect(shown(command, '<Mark terminal="program" />')).toEqual(['worker1-2', 'worker1-3']);
});

test('an earlier step’s output does not stand in for a missing line', () => {
  const { problems } = choose(
    { one: [command], two: [command, '<Mark output="Leader" />'] },
    { one: [{}, printed('Leader: 1')], two: [{}, printed('nothing')] },
  );
  expect(problems).toEqual(['the recording of step two lacks the mark “Leader”']);
});

test('a prediction covers its answer in any step, and the search finds only its errors', () => {
  const { examples } = choose(
    { one: [command, '<Prediction id="slow" />', command], two: [command, command] },
    {
      one: [{}, printed(`WARN first\n${numbered(30)}\nTimeoutException`), printed('secret')],
      two: [{}, printed('secret\nWARN late', 'perf --topic slow'), printed('plain')],
    },
  );
  expect(examples.map(({ answers }) => answers)).toEqual([undefined, 'slow', 'slow', undefined]);
  expect(searchableText(examples, 'one')).toMatch(/^WARN first .* line 6. TimeoutException$/);
  expect(searchableText(examples, 'two')).toBe('WARN late plain');
});

test('a file’s card shows the lines that it names, and those of the marks after it', () => {
  const { examples } = choose(
    {
      one: [
        '<File path="/a.ts" show="port=" />',
        'Read <Mark code="line 5." to="line 6.">this</Mark>.',
      ],
    },
    { one: [{ files: { 'worker1:/a.ts': `${numbered(30)}\nport=1` } }] },
  );
  expect(examples.map(fileExcerpt)).toEqual([[4, 5, 6, 7, 30]]);
});

test('recorded text stays text, in lines, tables and drawings', () => {
  const html = outputHtml(
    { lines: ['<img>', 'GROUP  TOPIC  LAG', '<img>  a      3'], marks: [], label: '<img>' },
    en,
  );
  expect(html).toContain('<td>&lt;img&gt;</td>');
  expect(html).not.toContain('<img');
  const Cell = ({ text }) => h('b', { title: text, onClick() {} }, text, false, 0);
  expect(staticHtml(h(Cell, { text: '"<' }))).toBe('<b title="&quot;&lt;">"&lt;0</b>');
});

test('a file card shows a range of lines', () => {
  const { examples } = choose(
    { one: ['<File path="/a.ts" show="20-22" />'] },
    { one: [{ files: { 'worker1:/a.ts': numbered(40) } }] },
  );
  expect(fileExcerpt(examples[0])).toEqual([19, 20, 21]);
});

test('a prediction covers the output of a program that the editor has started', () => {
  const mark = 'It <Mark terminal="program" output="Crash">fails</Mark>.';
  const { examples } = choose(
    { one: ['<File path="/a.ts" />', '<Prediction id="slow" />', mark] },
    { one: [{ terminals: { 'worker1-3': 'Crash' } }] },
  );
  expect(examples).toMatchObject([{ cue: 'one-2', answers: 'slow' }]);
});

test('a mark on the table of runs points at the comparison that its command shows already', () => {
  const runs = ['0', '1'].map((acks) => ({
    command: `kafka-producer-perf-test.sh --producer-props acks=${acks}`,
    terminal: 'worker1',
    output:
      '9 records sent, 9.0 records/sec (1.00 MB/sec), 1.00 ms avg latency, 2.00 ms max latency, 1 ms 50th, 2 ms 95th, 2 ms 99th, 2 ms 99.9th.',
  }));
  const { examples, targets } = choose(
    { one: [command, 'See <Mark pane="performance" text="MB/s">the table</Mark>.'] },
    { one: [{}, { runs, panes: { performance: { kind: 'performance', runs: [] } } }] },
  );
  expect(examples.map(({ id }) => id)).toEqual([targets.get('one-1')]);
});

test('a prediction is explained at the result that the text points at, not at a later one', () => {
  const { examples } = choose(
    { one: ['<Prediction id="slow" />', command, command, '<Mark output="b">b</Mark>', command] },
    { one: [{}, printed('a'), printed('b'), printed('c')] },
  );
  const prediction = { id: 'slow', ...lab.predictions.slow };
  expect(examples.filter((each) => answerIn(each, examples, prediction))).toEqual([examples[1]]);
});
