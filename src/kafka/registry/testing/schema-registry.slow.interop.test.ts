import { execFile, execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { SchemaRegistry } from '@kafkajs/confluent-schema-registry';
import * as fc from 'fast-check';
import { expect, onTestFinished, test } from 'vitest';
import { SeededRandom } from '../../../base/host/virtual/seeded-random.ts';
import { EfakProcess } from '../../../efak/testing/efak-process.ts';
import { localClientPorts } from '../../../testing/local-node.ts';
import { fetchMavenJars } from '../../../testing/processes/apache-kafka.ts';
import { projectRoot } from '../../../testing/project-root.ts';
import { AvroError } from '../../avro/avro-error.ts';
import { parseAvro } from '../../avro/parse-avro.ts';
import { incompatibility } from '../../avro/resolution.ts';
import { Producer } from '../../client/producer/producer.ts';
import { startKafka } from '../../embedded/start-kafka.ts';
import { register } from '../decisions.ts';
import { RegistryState } from '../registry-state.ts';
import { findSame } from '../schema-identity.ts';
import { respell, unusualSchemas } from './spellings.ts';

const defaults = { null: null, int: 1, long: 1, float: 1.5, double: 1.5, string: '', bytes: '' };

/** Each place in the schema has its own choice, so that one changed choice gives a related schema. */
function schemaOf(choices, place = 'T', isBranch = false) {
  const choose = (aspect, options) => {
    const hash = [...(place + aspect)].reduce(
      (sum, each) => (sum * 31 + each.charCodeAt(0)) % 9973,
      0,
    );
    return options[choices[hash % choices.length] % options.length];
  };
  const inner = (suffix, inUnion = false) => schemaOf(choices, place + suffix, inUnion);
  const named = () => ({
    name: choose('name', [`a.${place}`, `a.${place}`, `b.${place}`, `a.${place}_`]),
    aliases: choose('alias', [[], [`a.${place}`], [`a.${place}_`]]),
  });
  const field = (name) => {
    const type = inner(name);
    const fallback = choose(`${name}=`, [
      undefined,
      defaults[Array.isArray(type) ? type[0] : type],
    ]);
    const names = [{ name }, { name }, { name: `${name}2` }, { name: `${name}2`, aliases: [name] }];
    return { ...choose(`${name}:`, names), type, default: fallback };
  };
  const primitive = () => choose('primitive', Object.keys(defaults));
  const record = () => {
    const fields = [...choose('fields', ['x', 'xy', 'yx', 'xyz'])].map(field);
    const next = { name: 'next', type: ['null', named().name], default: null };
    return { type: 'record', ...named(), fields: choose('next', [fields, [...fields, next]]) };
  };
  const symbols = [...choose('symbols', ['A', 'AB', 'CBA'])];
  const kinds = [
    primitive,
    primitive,
    record,
    () => ({ type: 'array', items: inner('i') }),
    () => ({ type: 'map', values: inner('v') }),
    () => ({ type: 'fixed', ...named(), size: choose('size', [1, 2]) }),
    () => ({ type: 'enum', ...named(), symbols, default: choose('default', [undefined, 'A']) }),
    () => (isBranch ? record() : [...new Set([primitive(), inner('', true)])]),
    () => (isBranch ? primitive() : [...new Set(['null', primitive(), inner('u', true)])]),
  ];
  if (place === 'T') return record();
  return place.length < 5 ? choose('kind', kinds)() : primitive();
}

const numbers = fc.array(fc.nat(10_000), { minLength: 101, maxLength: 101 });

/** The registry accepts the schemas that Avro 1.12.0 accepts. Its verdicts are those of the latest release. */
const poms = { 'Prints.java': 'avro-parser', 'Verdicts.java': 'avro' };

/** Returns the lines that a program prints with Avro's Java library. */
function askAvro(program, lines, skip) {
  const jars = join(projectRoot, '.cache', poms[program]);
  const reason = fetchMavenJars(join(poms[program], 'pom.xml'), jars);
  skip(reason !== undefined, reason);
  const java = ['-cp', join(jars, '*'), join(import.meta.dirname, program)];
  const options = { input: lines.join('\n'), encoding: 'utf8', maxBuffer: 2 ** 28 };
  return execFileSync('java', java, options).trim().split('\n');
}

/** Registers a schema in an empty registry. Returns whether a lookup of `other` finds it, or 'refused'. */
function isFound(schema, other) {
  const state = new RegistryState('NONE');
  try {
    for (const change of register(state, 's', { schema, references: [] }, {}).changes)
      state.apply(change);
  } catch (error) {
    if (error instanceof AvroError) return 'refused';
    throw error;
  }
  return (
    other !== 'refused' &&
    findSame(state, state.all(), { schema: other, references: [] }) !== undefined
  );
}

test('the registry accepts the unusual schemas that Apache Avro accepts, and finds what it prints', ({
  skip,
}) => {
  const schemas = unusualSchemas.map((each) => JSON.stringify(each));
  const printed = askAvro('Prints.java', schemas, skip);
  const disputed = schemas.flatMap((schema, at) => {
    const ours = isFound(schema, printed[at]);
    return ours === (printed[at] === 'refused' ? 'refused' : true)
      ? []
      : `${schema}: ${ours}, ${printed[at]}`;
  });
  expect(disputed).toEqual([]);
  expect(printed.filter((each) => each !== 'refused').length).toBeGreaterThan(100);
});

test('1,000 generated schemas in three spellings are the same exactly if Apache Avro prints them alike', async ({
  skip,
}) => {
  const random = new SeededRandom(1);
  const schemas = (await fc.sample(numbers, { seed: 1, numRuns: 1_000, unbiased: true }))
    .flatMap((choices) =>
      [1, 2, 3].map(() => respell(schemaOf(choices), (n) => random.uint32() % n)),
    )
    .map((each) => JSON.stringify(each));
  const printed = askAvro('Prints.java', schemas, skip);
  expect(printed).not.toContain('refused');
  expect(schemas.find((schema, at) => isFound(schema, printed[at]) !== true)).toBeUndefined();
  const isDisputed = (schema, at) =>
    isFound(schema, schemas.at(at - 1)) !== (printed[at] === printed.at(at - 1));
  expect(schemas.find(isDisputed)).toBeUndefined();
  expect(new Set(schemas).size).toBeGreaterThan(2 * new Set(printed).size);
});

test('verdicts on 8,000 generated pairs equal those of Apache Avro', async ({ skip }) => {
  const pairs = (
    await fc.sample(fc.tuple(numbers, numbers), { seed: 1, numRuns: 8_000, unbiased: true })
  ).map(([one, other]) =>
    [one, one.map((each, at) => (other[at] < 1_500 ? other[at] : each))].map((choices) =>
      JSON.stringify(schemaOf(choices)),
    ),
  );
  const verdicts = askAvro('Verdicts.java', pairs.flat(), skip);
  const reasons = pairs.map(([reader, writer]) =>
    incompatibility(parseAvro(reader), parseAvro(writer)),
  );
  const disputed = pairs.find(
    (_, at) => verdicts[at] !== (reasons[at] ? 'INCOMPATIBLE' : 'COMPATIBLE'),
  );
  expect(disputed).toBeUndefined();
  expect(new Set(reasons.flatMap((reason) => reason?.split(' ')[0] ?? [])).size).toBe(6);
  expect(pairs.filter(([a, b], at) => a !== b && !reasons[at]).length).toBeGreaterThan(1_000);
});

test('Python’s confluent-kafka evolves a schema', async () => {
  const PYTHONPATH = join(projectRoot, '.cache', 'confluent-kafka');
  const install = ['-m', 'pip', 'install', '-q', '-t', PYTHONPATH, 'confluent-kafka[avro]==2.17.0'];
  if (!existsSync(PYTHONPATH)) execFileSync('python3', install);
  const kafka = await startKafka({ schemaRegistry: true });
  onTestFinished(kafka.stop);
  const { stdout } = await promisify(execFile)(
    'python3',
    [join(import.meta.dirname, 'client.py'), kafka.schemaRegistryUrl],
    { env: { ...process.env, PYTHONPATH } },
  );
  expect(JSON.parse(stdout)).toEqual([
    { item: '绿茶', cups: 1 },
    [true, false],
    409,
    'FULL',
    2,
    1,
    2,
    [1, 2],
  ]);
});

test('EFAK decodes a record with a schema from the registry', async () => {
  const kafka = await startKafka({ schemaRegistry: true, topics: ['orders'] });
  onTestFinished(kafka.stop);
  const registry = new SchemaRegistry({ host: kafka.schemaRegistryUrl });
  const fields = [{ name: 'item', type: 'string' }];
  const { id } = await registry.register({
    type: 'record',
    namespace: 'shop',
    name: 'Order',
    fields,
  });
  const producer = new Producer(localClientPorts(), {
    'bootstrap.servers': kafka.bootstrapServers,
  });
  await producer.sendAndWait({
    topic: 'orders',
    value: await registry.encode(id, { item: 'tea' }),
  });
  await producer.close();
  const efak = await EfakProcess.start({
    'c.efak.bootstrap.servers': kafka.bootstrapServers,
    'c.efak.schema.registry.urls': kafka.schemaRegistryUrl,
  });
  onTestFinished(() => efak.dispose());
  await expect
    .poll(async () =>
      JSON.stringify(
        await efak.client.json('/api/clusters/c/topics/orders/messages?from=earliest'),
      ),
    )
    .toContain(JSON.stringify('{"item":"tea"}'));
});
