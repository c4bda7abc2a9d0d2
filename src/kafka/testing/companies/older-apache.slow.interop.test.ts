import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import {
  type ApacheKafka,
  findApacheKafka,
  findApacheKafka2,
} from '../../../testing/processes/apache-kafka.ts';
import { toolOutput } from './run-tool.ts';
import { countValues, watch } from './workloads.ts';
import { startZooKeeperCluster } from './zookeeper-cluster.ts';

const java = findApacheKafka({ fetch: true });
const releases = [
  ['2.8', findApacheKafka2({ fetch: true })],
  ['3.8', java],
] as const;

describe.skipIf(releases.some(([, kafka]) => 'reason' in kafka)).each(releases)(
  'Apache Kafka %s with ZooKeeper and two brokers',
  (version, kafka) => {
    let cluster: Awaited<ReturnType<typeof startZooKeeperCluster>>;
    const ours = (line: string, input = '') =>
      toolOutput(`${line} --bootstrap-server ${cluster.bootstrap}`, { input });
    const theirs = (tool: string, line: string) => {
      const args = `${line} --bootstrap-server ${cluster.bootstrap}`.split(' ');
      return (java as ApacheKafka).run(`org.apache.kafka.tools.${tool}`, args, {
        log4j: 'tools-log4j.properties',
      });
    };
    const application = (id: string) => ({
      'application.id': id,
      'bootstrap.servers': cluster.bootstrap,
    });
    const roundRobin =
      '--producer-property partitioner.class=org.apache.kafka.clients.producer.RoundRobinPartitioner';

    beforeAll(async () => {
      cluster = await startZooKeeperCluster(kafka as ApacheKafka);
      await ours('topics --create --topic orders --replica-assignment 1,2');
      await ours(`console-producer --topic orders ${roundRobin}`, 'tea\ntea\ntea\ntea\n');
      await ours(
        'consumer-groups --group billing --topic orders --reset-offsets --to-offset 1 --execute',
      );
    }, 240_000);
    afterAll(() => cluster?.stop());

    test('the tools change topics and groups through a broker that is not the controller', async () => {
      await ours('topics --create --topic scratch');
      await expect.poll(() => ours('topics --list')).toContain('scratch');
      await ours('topics --alter --topic scratch --partitions 3');
      await ours('configs --alter --topic scratch --add-config retention.ms=1000');
      await expect
        .poll(() => ours('topics --describe --topic scratch'))
        .toMatch(/Count: 3.*retention.ms=1000/);
      await ours('topics --delete --topic scratch');
      await ours('leader-election --election-type preferred --all-topic-partitions');
      expect(await ours('log-dirs --describe')).toContain('orders-1');
      expect(
        await ours(
          'console-consumer --topic orders --group once --from-beginning --max-messages 4',
        ),
      ).toContain('tea\n'.repeat(4));
      expect(await ours('consumer-groups --delete --group once')).toContain('successful');
    });

    test.each([
      ['topics', 'TopicCommand', '--describe --topic orders'],
      ['get-offsets', 'GetOffsetShell', '--topic orders'],
      ['consumer-groups', 'consumer.group.ConsumerGroupCommand', '--describe --group billing'],
    ])('kafka-%s prints what Java’s prints', async (name, main, line) => {
      const linesOf = (text: string) =>
        text
          .split('\n')
          .filter((each) => each.includes('orders'))
          .sort();
      expect(linesOf(await ours(`${name} ${line}`))).toEqual(linesOf(theirs(main, line).stdout));
    });

    test('the offset of the highest timestamp needs Kafka 3, as with Java', async () => {
      const line = '--topic orders --time max-timestamp';
      const expected = version === '2.8' ? /does not support|UnsupportedVersion/ : /orders:0:\d/;
      expect(JSON.stringify(theirs('GetOffsetShell', line))).toMatch(expected);
      expect(await ours(`get-offsets ${line}`).catch(String)).toMatch(expected);
    });

    test.each(['at_least_once', 'exactly_once_v2'])(
      'Streams counts and restores with %s',
      async (guarantee) => {
        const properties = { ...application(guarantee), 'processing.guarantee': guarantee };
        await ours(`topics --create --topic ${guarantee} --partitions 2`);
        for (const tea of [2, 4]) {
          await ours(`console-producer --topic ${guarantee}`, 'tea\ntea\n');
          const { seen, close } = await countValues(guarantee, properties);
          await expect.poll(seen).toEqual({ counts: { tea } });
          await close();
        }
      },
    );

    test('EFAK shows lag, records, settings and the controller', async () => {
      const { api, snapshot } = await watch(cluster.bootstrap);
      await expect.poll(() => api('groups/billing')).toMatchObject({ lag: 2, isLagAtLeast: false });
      await expect
        .poll(() => api('topics?search=orders'))
        .toMatchObject({ rows: [{ cleanupPolicy: 'delete' }] });
      expect(await snapshot()).toMatchObject({ hiddenQuorum: { controllerId: 2 } });
      expect(await api('topics/orders/messages')).toMatchObject({ matched: 4 });
      expect(
        await api('topics/orders/configs', { name: 'retention.ms', value: '3600000' }),
      ).toEqual({});
      await expect
        .poll(() => api('topics/orders/configs'))
        .toContainEqual(
          expect.objectContaining({
            name: 'retention.ms',
            value: '3600000',
            defaultValue: '604800000',
          }),
        );
      expect(await api('topics', { name: 'from-efak' })).toEqual({});
    });

    describe('with one partition offline', () => {
      beforeAll(async () => {
        await cluster.second.kill('SIGTERM');
      });

      test('the tools read the other one', async () => {
        await expect
          .poll(() => ours('topics --describe --topic orders --unavailable-partitions'))
          .toContain('Leader: none');
        const offsets = await ours('get-offsets --topic orders');
        expect(offsets).toContain('orders:0:2');
        expect(offsets).toContain('Skip getting offsets for topic-partition orders-1');
        const read = '--topic orders --from-beginning --max-messages 2 --timeout-ms 60000';
        expect(await ours(`console-consumer ${read}`)).toContain('tea\ntea\n');
        expect(await ours('consumer-groups --describe --group billing')).toMatch(
          /orders +0 +1 +2 +1 .*orders +1 +1 +- +- /s,
        );
      });

      test('Streams counts the other one', async () => {
        const { seen } = await countValues('orders', application('partly'));
        await expect.poll(seen).toEqual({ counts: { tea: 2 } });
      });

      test('EFAK marks what is missing', async () => {
        const { api } = await watch(cluster.bootstrap);
        await expect
          .poll(() => api('groups/billing'))
          .toMatchObject({ lag: 1, isLagAtLeast: true });
        expect(await api('topics/orders/messages')).toMatchObject({
          matched: 2,
          unread: [{ partition: 1, reason: 'no-leader' }],
        });
        expect(
          await api('groups/billing/offsets', { topic: 'orders', to: 'latest' }),
        ).toMatchObject({
          message: 'orders-1 has no leader',
        });
      });
    });
  },
);
