import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { StreamsConfig } from '../public-api.ts';
import { omittedClasses, omittedMethods } from './java-omissions.ts';
import { counterparts } from './our-surface.ts';
import { findKafkaStreams, javaLibraries } from './streams-process.ts';

const found = findKafkaStreams();
if ('reason' in found) process.stderr.write(`skipped: Kafka Streams (${found.reason})\n`);

const root = 'org.apache.kafka.streams.';
const jars = ['kafka-streams-3.8.0.jar', 'kafka-streams-test-utils-3.8.0.jar'];
/** Every Java object or enum has these. */
const universal = ['equals', 'hashCode', 'toString', 'values', 'valueOf'];

const run = (program: string, args: readonly string[]) =>
  execFileSync(program, args, { encoding: 'utf8', maxBuffer: 1 << 26 });
const javap = (args: readonly string[]) => run('javap', ['-cp', join(javaLibraries, '*'), ...args]);

/** Returns the public classes and their methods. Leaves out internal and deprecated ones. */
function readJavaSurface(): ReadonlyMap<string, readonly string[]> {
  const classes = jars
    .flatMap((jar) => run('jar', ['tf', join(javaLibraries, jar)]).split('\n'))
    .filter((path) => path.endsWith('.class') && !/internals|\$\d/.test(path))
    .map((path) => path.slice(0, -'.class'.length));
  const surface = new Map<string, readonly string[]>();
  for (const text of javap(['-v', '-public', ...classes]).split('\nClassfile ')) {
    const name = /^public [\w ]*?(?:class|interface) ([\w.$]+)/m.exec(text)?.[1];
    if (name === undefined || text.includes('\nDeprecated: true')) continue;
    const methods = text
      .split('\n  public ')
      .slice(1)
      .filter((member) => !/^ {4}Deprecated: true|ACC_SYNTHETIC/m.test(member))
      .flatMap((member) => /^[^\n(]* (\w+)\(/.exec(member)?.[1] ?? []);
    surface.set(
      name.slice(root.length),
      [...new Set(methods)].filter((each) => !universal.includes(each)),
    );
  }
  return surface;
}

describe.skipIf('reason' in found)('beside the public API of Kafka Streams 3.8.0', () => {
  let java: ReadonlyMap<string, readonly string[]>;
  const ours = counterparts();
  const simpleName = (name: string) => name.split(/[.$]/).at(-1)!;
  const isOmitted = (name: string) => omittedClasses.some(([pattern]) => pattern.test(name));

  beforeAll(() => {
    java = readJavaSurface();
  }, 120_000);

  test('each class has a counterpart or a reason', () => {
    expect(java.size).toBeGreaterThan(200);
    const unknown = [...java.keys()].filter(
      (name) => !isOmitted(name) && !ours.has(simpleName(name)),
    );
    expect(unknown).toEqual([]);
    const names = [...java.keys()];
    expect(omittedClasses.filter(([pattern]) => !names.some((name) => pattern.test(name)))).toEqual(
      [],
    );
  });

  test('the missing methods are those that have a reason', () => {
    const missing = [...java]
      .filter(([name]) => !isOmitted(name))
      .flatMap(([name, methods]) =>
        methods
          .filter((method) => !ours.get(simpleName(name))?.some((sample) => method in sample))
          .map((method) => `${simpleName(name)}.${method}`),
      );
    const explained = omittedMethods.flatMap(([methods]) => methods);
    expect(missing.sort()).toEqual(explained.sort());
  });

  test('StreamsConfig has the constants of Java', () => {
    const constants = javap(['-constants', `${root}StreamsConfig`]).matchAll(
      /String (\w+) = "(.*)";/g,
    );
    const all = Object.fromEntries([...constants].map(([, name, value]) => [name, value]));
    expect(all).toMatchObject({ ...StreamsConfig });
    expect(
      Object.keys(all).filter((name) => name.endsWith('_CONFIG') && !(name in StreamsConfig)),
    ).toEqual([]);
  }, 60_000);
});
