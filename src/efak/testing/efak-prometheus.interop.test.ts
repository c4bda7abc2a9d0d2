import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { Consumer } from '../../kafka/client/consumer/consumer.ts';
import { startWithOrders } from './orders-scenario.ts';

const reason =
  spawnSync('promtool', ['--version']).status === 0 ? '' : ' (promtool is not installed)';
const oddGroup = 'a "b"\\\n结算';

/** The group `billing` is 4 offsets behind. Another one has a member and an awkward name. */
async function scrape(): Promise<string> {
  const { cluster, efak } = await startWithOrders();
  const consumer = new Consumer(cluster.client(), {
    'bootstrap.servers': cluster.bootstrap,
    'group.id': oddGroup,
  });
  consumer.subscribe(['orders']);
  for (let second = 0; second < 15; second += 1) await cluster.run(consumer.poll(1_000));
  const text = await (await efak.fetch('GET', '/metrics')).text();
  await cluster.run(consumer.close());
  return text;
}

test.skipIf(reason !== '')(
  `promtool accepts /metrics, apart from advice on names${reason}`,
  async () => {
    const input = await scrape();
    expect(input).toContain('consumer_id="consumer-a');
    const { stdout, stderr } = spawnSync('promtool', ['check', 'metrics'], {
      input,
      encoding: 'utf8',
    });
    // The name is kafka-lag-exporter's.
    expect((stdout + stderr).trim()).toBe(
      'kafka_consumergroup_poll_time_ms metric names should not contain abbreviated units',
    );
  },
);

test.skipIf(reason !== '')(
  `the queries of kafka-lag-exporter's dashboard find their figures${reason}`,
  async () => {
    const cluster = 'namespace="kafka",cluster_name="cluster1"';
    const of = (name: string) =>
      `kafka_consumergroup_group_${name}{${cluster},group=~"billing",group!=""}`;
    const figures = [
      [`sum(topk(50, ${of('max_lag')}))`, 4],
      [`sum(topk(25, ${of('lag')}))`, 4],
      [`count(topk(50, ${of('max_lag_seconds')}) > 10)`, 1],
      [`count(max(${of('lag_seconds')}) by (group) > 10)`, 1],
      [`sum(${of('offset')})`, 6],
      [
        `sum((${of('offset')} * 0) + on(namespace,cluster_name,topic,partition) group_left() kafka_partition_latest_offset{${cluster}})`,
        10,
      ],
      [`sum(${of('topic_sum_lag')})`, 4],
    ] as const;
    // The scrape configuration adds the label `namespace`.
    const series = (await scrape()).split('\n').flatMap((line) => {
      const [, name, labels, values] = /^(\w+)\{(.*)\} (\S+)$/.exec(line) ?? [];
      return name === undefined ? [] : { series: `${name}{namespace="kafka",${labels}}`, values };
    });
    const queries = figures.map(([expr, value]) => ({
      expr,
      eval_time: '0m',
      exp_samples: [{ labels: '{}', value }],
    }));
    const folder = mkdtempSync(join(tmpdir(), 'efak-promtool-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const file = join(folder, 'dashboard.yml');
    writeFileSync(
      file,
      JSON.stringify({
        tests: [{ interval: '1m', input_series: series, promql_expr_test: queries }],
      }),
    );
    const { status, stdout, stderr } = spawnSync('promtool', ['test', 'rules', file], {
      encoding: 'utf8',
    });
    expect(status, stdout + stderr).toBe(0);
  },
);
