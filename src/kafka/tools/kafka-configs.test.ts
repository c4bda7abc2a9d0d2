import { expect, test } from 'vitest';
import { startTestCluster } from '../testing/cluster.ts';
import { kafkaConfigs } from './kafka-configs.ts';
import { ToolMachine } from './testing/tool-run.ts';

test('the tool says that our brokers have no log levels', async () => {
  const cluster = await startTestCluster();
  const machine = new ToolMachine(cluster);
  const loggers = ['--entity-type', 'broker-loggers', '--entity-name', '1'];
  const run = async (...args: readonly string[]) => {
    const all = ['--bootstrap-server', cluster.bootstrap, ...loggers, ...args];
    const { stdout, stderr, exitCode } = await machine.run(kafkaConfigs, all);
    expect(exitCode).toBe(1);
    return stdout + stderr;
  };
  expect(await run('--describe')).toContain('The loggers of this broker have no levels');
  expect(await run('--alter', '--add-config', 'kafka.server.KafkaApis=DEBUG')).toContain(
    'The loggers of this broker have no levels',
  );
  await cluster.stop();
});
