import fc from 'fast-check';
import { expect, test } from 'vitest';
import * as api from '../../streams/public-api.ts';
import { convertJava, repairAndConvertJava } from './convert-java.ts';
import { exported } from './library/kafka.ts';
import { library } from './library/library.ts';
import { lessonJava } from './testing/lesson-java.ts';
import { programs, programWith } from './testing/programs.ts';
import { compile, runConverted } from './testing/run-converted.ts';

const lab = { lang: 'en', machines: ['worker1'], staysTypeScript: true };
const typeScriptOf = (java: string) => convertJava(java, lab).program!.typeScript;
const kindsOf = (java: string) => convertJava(java, lab).findings.map(({ kind }) => kind);

test('a fragment keeps its names, comments and line breaks, and is completed', async () => {
  const fragment = `// Reads lines.
KStream<String, String> lines = builder.stream("lines"); // all of them

lines // first
    /* second */
    .filter((key, line) -> line != null && line.equals("x"))
    .to("kept");`;
  const { program } = repairAndConvertJava(fragment, lab);
  expect(program!.topics).toEqual(['lines', 'kept']);
  expect(program!.typeScript).toContain(`
// Reads lines.
const builder = new StreamsBuilder({ reusesTopology: true });
const lines = builder.stream<string, string>('lines'); // all of them

lines // first
  /* second */
  .filter((key, line) => line !== null && line === 'x')
  .to('kept');
`);
  expect(program!.typeScript).toMatch(/await kafkaStreams.start\(\);\n$/);
  expect(await runConverted(program!.typeScript)).toContain('kept 9=x;');
});

test('a topology in a method that nothing calls is reported', () => {
  expect(kindsOf('Topology build() { return new StreamsBuilder().build(); }')).toEqual(['noMain']);
});

test.each(['\u00a0', '\u200b', '\u3000'])(
  'the space %j indents, and stays in a string',
  async (space) => {
    const java = programWith(`in.filter((k, v) -> "${space}".charAt(0) != ' ').to("out");`);
    const pasted = typeScriptOf(java.replace(/^ +/gm, space));
    expect(await runConverted(pasted)).toContain('out 9=x;');
  },
);

test('one mistake in a chain gives one finding', () => {
  const chain = 'in.mapValues(v -> v.lower()).filter((k, v) -> v.isEmpty());';
  expect(kindsOf(programWith(chain))).toEqual(['cannotFind']);
});

test('a method without its class becomes a function', () => {
  expect(typeScriptOf('int half(int n) { return n / 2; }')).toBe(
    'function half(n: number): number {\n  return (n / 2) | 0;\n}\n',
  );
});

test.each(['WordCount', 'WordCountProcessor'])(
  'a %s that starts through the course’s helper class gets it, and counts',
  async (name) => {
    const java = lessonJava(name)
      .text.replace('import java.util.*;', 'import java.util.Arrays;\nimport java.util.List;')
      .replace(
        /KafkaStreams streams = new KafkaStreams\((.*?), settings.*/s,
        'Application.run($1, Application.settings("app")); } }',
      );
    const helpers = new Map([['Application', lessonJava('Application').text]]);
    const { program, findings } = repairAndConvertJava(java, { ...lab, helpers });
    expect(new Set(findings.map(({ kind }) => kind))).toEqual(
      new Set(['missingClass', 'missingImport']),
    );
    expect((await runConverted(program!.typeScript))[1]).toContain(`be=${'\0'.repeat(7)}\x02`);
  },
);

test('a deprecated method gets a warning, and no repair', () => {
  const { findings } = repairAndConvertJava('TimeWindows.of(Duration.ofDays(1));', lab);
  const advice = '[deprecation] TimeWindows.of has been deprecated. Kafka 4.4 no longer has it.';
  expect(findings).toMatchObject([{ isWarning: true, advice, repair: undefined }]);
});

test('prose before the imports is removed, and another use of the latch is named', () => {
  const java = programWith('');
  expect(repairAndConvertJava(`然后，构建 Topology：\n\`\`\`\n${java}`, lab).java.trim()).toBe(
    java.trim(),
  );
  expect(kindsOf(java.replace('latch.await();', 'latch.getCount(); $&'))).toEqual(['latchUse']);
});

test('a logger writes to the console', () => {
  const java = 'Logger log = LoggerFactory.getLogger("app"); log.info("{} items", 2);';
  expect(typeScriptOf(java)).toMatch(/const log = console;\nlog.info\(`\$\{2} items`\);/);
});

test('the latch and the shutdown hook become one await', () => {
  expect(typeScriptOf(programWith(''))).toContain('props);\n  await streams.start();\n}');
  expect(kindsOf(programWith('').replace('latch.await();', '$& System.out.println();'))).toEqual([
    'afterLatch',
  ]);
});

test.each([
  ['groupByKey', 'WordCount', 'groupBy(', 'groupByKey('],
  ['wrongType', 'WordCount', 'Serdes.Long()', 'Serdes.String()'],
  ['address', 'WordCount', 'worker1:9092', '127.0.0.1:9093,127.0.0.1:9094'],
  ['missingSign', 'WordCount', 'stream("in");', 'stream("in")'],
  ['missingSign', 'WordCount', 'stream("in")', 'stream "in")'],
  ['missingSign', 'Processors', '};\n    }', '};\n'],
  ['wideSign', 'WordCount', 'stream("in");', 'stream("in")；'],
  ['wideSign', 'WordCount', 'stream("in");', 'stream（"in");'],
  ['wideSign', 'WordCount', 'Serdes.String(), Serdes.Long', 'Serdes.String()， Serdes.Long'],
  ['spelling', 'WordCount', 'toLowerCase', 'toLowercase'],
  ['spelling', 'WordCount', 'flatMapValues', 'flatmapValues'],
  ['spelling', 'WordCount', 'flatMapValues', 'flatMapValue'],
])('%s in %s is shown at its line, and the repair restores %j', (kind, name, right, wrong) => {
  const java = programs[name]!;
  const { findings, program } = repairAndConvertJava(java.replace(right, wrong), lab);
  expect(findings).toMatchObject([{ kind, line: java.split(right)[0]!.split('\n').length }]);
  expect(program!.typeScript.replace(/\n+/g, '\n')).toBe(typeScriptOf(java).replace(/\n+/g, '\n'));
});

test.each([
  ['cannotFind', 'Gson gson = new Gson();'],
  ['unknownName', 'float f = 1;'],
  ['unknownType', 'KStream raw = in; raw.mapValues(v -> v / 2);'],
  ['unknownMethod', 'in.mapValues(v -> v.intern());'],
  ['wrongType', 'Long n = 1;'],
  ['neverEqual', 'Long n = 1L; n.equals(1);'],
  ['neverEqual', '"a".equals(\'a\');'],
  ['defaultSerde', 'KStream<String, Long> numbers = builder.stream("n");'],
  ['identity', 'in.filter((k, v) -> v == "a");'],
  ['order', 'Set<Double> set = new HashSet<>();'],
  ['equality', 'Object one = 1; one.equals(1L);'],
  ['missingSerde', 'in.groupBy((k, v) -> v.charAt(0)).count();'],
  ['cannotFind', 'Gson gson = new Gson(); gson.toJson(1); gson.toJson(2);'],
  ['pattern', 'String.format("%d", 1.5);'],
  ['pattern', 'DateTimeFormatter.ofPattern("QQ");'],
  ['notConstant', 'int one = 1; switch (args.length) { case one: }'],
  ['wrongType', 'List<Object> all = new ArrayList<String>();'],
  ['strayJump', 'in.foreach((k, v) -> { continue; });'],
  ['duplicate', 'in.mapValues(props -> 1);'],
  ['missingDefault', 'int n = switch (args.length) { case 1 -> 2; };'],
  ['unreachable', 'in.foreach((k, v) -> { return; v.length(); });'],
  ['text', 'String s = "" + args;'],
  ['text', 'Object o = 1.0;'],
  ['text', 'in.mapValues(v -> 1.0).print(Printed.toSysOut());'],
  ['pattern', 'in.mapValues((k, v) -> v.split("(?i)É"));'],
  ['largeNumber', 'long n = 9007199254740993L;'],
  ['unsupported', 'long n = 1L << 40;'],
  ['unsupported', 'int[] numbers = {1}; Arrays.asList(numbers);'],
])('%s: %s stays in place with advice, and the program cannot run', (kind, statements) => {
  const { findings, program } = convertJava(programWith(statements), lab);
  expect(findings).toMatchObject([{ kind }]);
  expect(program!.typeScript).toContain(`// ${findings[0]!.advice}`);
  expect(() => compile(program!.typeScript)).toThrow(SyntaxError);
});

test('a long that a number cannot hold stops the program, even inside a catch', async () => {
  const java = programWith(`in.mapValues(v -> {
    try { return "" + 3000000001L * 3000000001L % 10; } catch (Exception e) { return ""; }
  }).to("out");`);
  expect((await runConverted(typeScriptOf(java)))[1]).toBe('throws');
});

test('our Streams has the static members that the library passes on unchanged', () => {
  for (const name of exported.values.filter((each) => each !== 'KafkaStreams')) {
    for (const member of library.get(name)?.members ?? []) {
      if (member.isStatic && member.name !== 'new' && !member.template)
        expect(Reflect.get(api, name), name).toHaveProperty(member.name);
    }
  }
});

test('large and deeply nested input is refused', () => {
  expect(kindsOf(`// ${'字'.repeat(90_000)}`)).toEqual(['tooLarge']);
  expect(kindsOf(`int n = ${'('.repeat(50_000)}`)).toEqual(['tooDeep']);
  expect(kindsOf(`int n = 1${' + 1'.repeat(30_000)};`)).toEqual(['tooDeep']);
});

test('damaged Java gets findings or a program, and never an exception', () => {
  const edits = fc.array(fc.tuple(fc.nat(), fc.nat(3), fc.nat(), fc.nat(3)), {
    minLength: 1,
    maxLength: 2,
  });
  const property = fc.property(
    fc.constantFrom(...Object.values(programs)),
    fc.noBias(edits),
    (java, changes) => {
      const tokens = java.replace(/^import.*/gm, '').match(/\s*(\w+|\S)/g)!;
      for (const [at, removed, from, copied] of changes)
        tokens.splice(
          at % tokens.length,
          removed,
          ...tokens.slice(from % tokens.length).slice(0, copied),
        );
      const { program, findings } = repairAndConvertJava(tokens.join(''), lab);
      if (program === undefined) expect(findings).not.toEqual([]);
      else if (program.problems.length > 0) expect(() => compile(program.typeScript)).toThrow();
    },
  );
  fc.assert(property, { numRuns: 400 });
});

test.each(['', 'w.', 'w.length() >', 'w.isEmpty() && !'])(
  'the half-typed lambda body "%s" is not said to lack a bracket',
  (body) => {
    const java = programWith(
      `builder.<String, String>stream("a")\n  .filter((k, w) -> ${body})\n  .to("b");`,
    );
    expect(repairAndConvertJava(java, lab).findings).toMatchObject([{ kind: 'syntax' }]);
  },
);

test('a call that is left open in a chain is closed in its own line, before the comment', () => {
  const java = programWith(
    'builder.<String, String>stream("a")\n  .mapValues(n -> n + ")" // mine\n  .to("b");',
  );
  const line = java.split('// mine')[0].split('\n').length;
  expect(repairAndConvertJava(java, lab).findings).toMatchObject([{ kind: 'missingSign', line }]);
});
