import { ok, throws } from 'node:assert';
import { rmSync, statfsSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { Admin } from '../../kafka/client/admin/admin.ts';
import { Producer } from '../../kafka/client/producer/producer.ts';
import { eventually } from '../eventually.ts';
import { localClientPorts } from '../local-node.ts';
import { ClusterProcesses } from '../processes/cluster-processes.ts';
import { judge } from './acknowledgements.ts';
import { readLog } from './read-log.ts';
import { SteadyProducer } from './steady-producer.ts';

const mebibyte = 1_048_576;
const filler = join(tmpdir(), 'brokerlab-filler');
const { bsize, blocks } = statfsSync(tmpdir());
const diskBytes = bsize * blocks;

/**
 * Fills a real disk while a producer writes. Each round frees space by deleting a topic. Every third round first kills a
 * node and starts it on the full disk. Returns whether nothing was lost.
 */
export async function fillDisk(nodes: number, rounds: number): Promise<boolean> {
  ok(
    16 * mebibyte <= diskBytes && diskBytes <= 256 * mebibyte,
    'TMPDIR must be a file system of 16 to 256 MiB.',
  );
  const properties = {
    'default.replication.factor': `${nodes}`,
    'log.segment.bytes': `${mebibyte}`,
    'broker.session.timeout.ms': '3000',
    'broker.heartbeat.interval.ms': '500',
  };
  const cluster = await ClusterProcesses.start({ nodes, properties });
  try {
    const steady = new SteadyProducer('p', 'kept', cluster.bootstrap, {
      burstRecords: 10,
      pauseMs: 20,
    });
    const running = steady.run();
    for (let round = 1; round <= rounds; round += 1) await fillAndFree(cluster, steady, round);
    steady.stop();
    await running;
    for (const id of cluster.nodeIds) await cluster.node(id).kill('SIGKILL');
    await Promise.all(cluster.nodeIds.map((id) => cluster.node(id).restart()));
    const { acknowledged, lost, duplicated, reordered } = judge(
      steady.acknowledged,
      await readLog(cluster.bootstrap, 'kept'),
    );
    const damage = { lost, duplicated, reordered, failed: steady.failures };
    const counts = Object.entries(damage).map(([what, { length }]) => `${length} ${what}`);
    process.stdout.write(`${nodes} nodes: ${acknowledged} acknowledged, ${counts.join(', ')}\n`);
    return Object.values(damage).flat().length === 0;
  } finally {
    rmSync(filler, { force: true });
    await cluster.dispose();
  }
}

async function fillAndFree(
  cluster: ClusterProcesses,
  steady: SteadyProducer,
  round: number,
): Promise<void> {
  const client = { 'bootstrap.servers': cluster.bootstrap };
  const topic = `big-${round}`;
  const producer = new Producer(localClientPorts(), client);
  producer.send({ topic, value: new Uint8Array(900_000) }, ({ error }) => {
    if (error !== undefined) steady.failures.push(`${topic}: ${error.message}`);
  });
  await producer.flush();
  await producer.close();

  throws(() => writeFileSync(filler, new Uint8Array(diskBytes)), { code: 'ENOSPC' });
  await setTimeout(1_000);
  if (round % 3 === 0) {
    const node = cluster.node(1 + ((round / 3) % cluster.nodeIds.length));
    await node.kill('SIGKILL');
    await node.restart();
  }

  const before = steady.acknowledged.size;
  const admin = Admin.create(localClientPorts(), client);
  await admin.deleteTopics([topic]);
  admin.close();
  await eventually(
    () => steady.acknowledged.size,
    (count) => before + 300 < count,
    30_000,
  );
  rmSync(filler);
}
