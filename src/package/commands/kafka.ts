import { existsSync, mkdtempSync, readdirSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { StartError } from '../../base/start-error.ts';
import type { RegistryOptions } from '../../kafka/embedded/embedded-registry.ts';
import { startKafka } from '../../kafka/embedded/start-kafka.ts';
import { type Arguments, type Command, print, UsageError, untilStopped } from './command.ts';
import { readKafkaFlags } from './kafka-flags.ts';
import { requirePort } from './require-port.ts';

const brokersMax = 9;

export const kafka: Command = {
  summary: 'Runs Kafka for development.',
  flags: {
    port: ['N', 'of the first broker, the others follow; default: 9092'],
    brokers: ['N', `1 to ${brokersMax}; default: 1, or as many as the directory has`],
    dir: ['DIR', 'stores the records there; without it, they are deleted on exit'],
    host: ['ADDRESS', 'the address to listen on; default: 127.0.0.1'],
    advertise: ['HOST[:PORT]', 'the address that clients use, if it differs from --host'],
    topic: ['NAME[:PARTITIONS]', 'creates a topic unless it exists; repeatable'],
    set: ['NAME=VALUE', 'a setting of server.properties; repeatable'],
    'share-groups': ['', 'turns share groups on'],
    'schema-registry': ['', 'also runs a schema registry on --host'],
    'schema-registry-port': ['N', 'its port; default: 8081'],
  },
  async run(args) {
    const [dir, host = '127.0.0.1'] = [args.text('dir'), args.text('host')];
    const chosen = readKafkaFlags(args);
    if (host === '0.0.0.0' && chosen.advertised === undefined)
      throw new UsageError(
        '--host must be an address that clients can use, because brokers advertise it. Otherwise add --advertise.',
      );
    const stored = dir === undefined ? 0 : countBrokersIn(dir);
    const brokers = args.number('brokers', 1, brokersMax) ?? Math.max(stored, 1);
    // A cluster keeps its size, because its brokers are also the voters of its quorum.
    if (stored > 0 && brokers !== stored)
      throw new StartError(
        `${dir} holds a cluster of ${stored}. Leave out --brokers, or choose another --dir.`,
      );
    const port = args.number('port', 1, 65_536 - brokers) ?? 9092;
    for (let each = port; each < port + brokers; each += 1) await requirePort(host, each);
    const schemaRegistry = await registryFor(args, host);
    // `startKafka` warns of misspelled settings. Node would add a process id and advice on tracing.
    process
      .removeAllListeners('warning')
      .on('warning', ({ message }) => process.stderr.write(`${message}\n`));
    const folder =
      dir === undefined ? mkdtempSync(join(tmpdir(), 'brokerlab-kafka-')) : resolve(dir);
    try {
      const running = await startKafka({
        ...chosen,
        brokers,
        folder,
        host,
        port,
        shareGroups: args.has('share-groups'),
        schemaRegistry,
      }).catch((cause: Error) => {
        throw new StartError(cause.message, { cause });
      });
      const stopped = untilStopped();
      print(`Kafka runs at ${running.bootstrapServers}`);
      if (schemaRegistry) print(`The schema registry runs at ${running.schemaRegistryUrl}`);
      print(
        dir === undefined
          ? 'Ctrl-C stops it and deletes its records. --dir keeps them.'
          : `Ctrl-C stops it. Its records stay in ${folder}.`,
      );
      if (dir !== undefined && stored === 0)
        print('That directory held no cluster, so this is a new one.');
      await stopped;
      await running.stop();
      return 0;
    } finally {
      if (dir === undefined) rmSync(folder, { recursive: true, force: true });
    }
  },
};

async function registryFor(args: Arguments, host: string): Promise<RegistryOptions | false> {
  const chosen = args.number('schema-registry-port', 1, 65_535);
  if (chosen === undefined && !args.has('schema-registry')) return false;
  const port = chosen ?? 8081;
  await requirePort(host, port, '--schema-registry-port');
  return { host, port };
}

function countBrokersIn(dir: string): number {
  if (!existsSync(dir)) return 0;
  if (!statSync(dir).isDirectory()) throw new StartError(`--dir: ${dir} is not a directory.`);
  return readdirSync(dir).filter(
    (name) => /^\d$/.test(name) && existsSync(join(dir, name, 'meta.properties')),
  ).length;
}
