import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { parseTar } from 'nanotar';
import { expect, test } from 'vitest';
import type { Program } from '../../base/program.ts';
import { portableCodecs } from '../protocol/records/portable-codecs.ts';
import { TestCluster } from '../testing/cluster.ts';
import { kafkaConsoleConsumer } from '../tools/kafka-console-consumer.ts';
import { kafkaConsumerGroups } from '../tools/kafka-consumer-groups.ts';
import { kafkaTopics } from '../tools/kafka-topics.ts';
import { ToolMachine } from '../tools/testing/tool-run.ts';

/** Written by release 999e0cc: one combined node, stopped cleanly. Never write it again with newer code. */
const archive = new URL('./testdata/logdir-999e0cc.tar.gz', import.meta.url);

test.each(['a clean shutdown', 'a crash'])(
  'a log directory of 999e0cc opens whole after %s',
  async (end) => {
    const cluster = new TestCluster({
      properties: { 'log.dirs': '/data' },
      codecs: portableCodecs(),
    });
    for (const { name, type, data } of parseTar(
      new Uint8Array(gunzipSync(readFileSync(archive))),
    )) {
      if (type === 'directory') await cluster.files.makeDirectory(`/${name}`);
      else cluster.files.create(`/${name}`).write(0, data ? [data] : []);
    }
    if (end === 'a crash') await cluster.files.remove('/data/.kafka_cleanshutdown');
    await cluster.start();
    const run = async (tool: Program, args: string) =>
      (
        await new ToolMachine(cluster).run(
          tool,
          `--bootstrap-server worker1:9092 ${args}`.split(' '),
        )
      ).stdout;
    const consume = async (args: string) =>
      (await run(kafkaConsoleConsumer, `--from-beginning --timeout-ms 3000 --topic ${args}`))
        .trimEnd()
        .split('\n');

    expect(await run(kafkaTopics, '--describe --topic plain')).toMatch(
      /PartitionCount: 2.*max.message.bytes=77777/,
    );
    expect(await consume('plain')).toHaveLength(1_400);
    expect(await consume('txn')).toHaveLength(60);
    expect(await consume('txn --isolation-level read_committed')).toHaveLength(30);
    const lines = await consume('compacted --property print.key=true');
    const newest = Object.fromEntries(lines.map((line) => line.split('\t')));
    for (let key = 0; key < 10; key++) expect(newest[`k${key}`]).toBe('round 20');
    expect(newest['gone'] ?? 'null').toBe('null');
    const offsets = await run(kafkaConsumerGroups, '--describe --group readers --group in-txn');
    for (const row of ['readers plain 0 123 ', 'readers plain 1 123 ', 'in-txn plain 0 500 ']) {
      expect(offsets.replace(/ +/g, ' ')).toContain(row);
    }
    expect(cluster.logLines.filter((line) => /^(WARN|ERROR) kafka.log/.test(line))).toEqual([]);
  },
);
