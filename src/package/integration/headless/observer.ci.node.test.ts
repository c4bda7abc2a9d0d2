import { expect, onTestFinished, test } from 'vitest';
import { execIn } from '../../../executor/exec.ts';
import { remoteViews } from '../../../lab/runtime/control/remote-views.ts';
import { planOf } from '../../../site/content/setup-files.ts';
import { bootMachines } from './boot-machines.ts';

test('one process serves the panes and the checks, and a slow read delays none of them', async () => {
  const sandbox = await bootMachines({ machines: ['worker1'], files: {} });
  onTestFinished(() => sandbox.dispose());
  const exec = (line) => execIn(sandbox, line, { machine: 'worker1' });
  const write = (word) =>
    exec(`echo ${word} | kafka-console-producer.sh --bootstrap-server localhost:9092 --topic t`);
  for (const line of planOf('single').start) await exec(line);
  const control = await sandbox.control();
  const views = remoteViews(sandbox, new AbortController().signal);
  const kafka = views.kafka('worker1:9092', 'worker1');

  // No broker listens there, so such a read lasts until its timeout.
  const readSlowly = () =>
    views
      .kafka('worker1:1', 'worker1')
      .topics()
      .catch(({ verdict }) => verdict);
  const slow = readSlowly();
  const seen = { topic: [], table: [], cluster: [] };
  const topic = control.watchTopic('t', (report) => seen.topic.push(report));
  control.watchDrawing('table', 't', (reading) => seen.table.push(reading));
  const cluster = control.watchCluster({
    onReport: (report) => seen.cluster.push(report),
    onMachines() {},
  });
  onTestFinished(() => cluster.dispose());
  const first = await Promise.race([slow, kafka.topics()]);
  expect(first).toEqual([]);
  await write('apple');
  await expect.poll(() => JSON.stringify(seen.topic)).toContain('apple');
  await expect.poll(() => seen.cluster.at(-1)?.brokers.length).toBe(1);
  const [process, ...others] = await sandbox.processes('observer');
  expect(others).toEqual([]);

  // A closed pane hears nothing more.
  topic.dispose();
  const before = seen.table.length;
  await write('pear');
  await expect.poll(() => seen.table.length).toBeGreaterThan(before);
  expect(JSON.stringify(seen.topic)).not.toContain('pear');

  // A read fails with its process, and the next check starts a new one.
  const lost = readSlowly();
  await sandbox.kill('observer', process.pid, 'SIGKILL');
  expect(await lost).toMatchObject({ outcome: 'fail' });
  await expect.poll(() => kafka.topics().catch(() => [])).toMatchObject([{ name: 't' }]);
});
