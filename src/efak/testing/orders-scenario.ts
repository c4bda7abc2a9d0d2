import { onTestFinished } from 'vitest';
import { startTestCluster, type TestCluster } from '../../kafka/testing/cluster.ts';
import { TestEfak, type TestEfakOptions } from './efak.ts';

export const orders = '/api/clusters/cluster1/topics/orders';

/**
 * Starts a broker and EFAK for one test, and logs in. The topic `orders` has 10 records, and the
 * group `billing` has read 6 of them.
 */
export async function startWithOrders(
  options: TestEfakOptions = {},
): Promise<{ cluster: TestCluster; efak: TestEfak }> {
  const cluster = await startTestCluster();
  const efak = await TestEfak.start(cluster, options);
  onTestFinished(() => efak.stop());
  await efak.logIn();
  await efak.fetch('POST', '/api/clusters/cluster1/topics', { name: 'orders' });
  await efak.fetch('POST', `${orders}/records`, { value: 'order {n}', count: 10 });
  const reset = { topic: 'orders', to: 'offset', value: 6, confirm: 'yes' };
  await efak.fetch('POST', '/api/clusters/cluster1/groups/billing/offsets', reset);
  await cluster.scheduler.advance(3_000);
  return { cluster, efak };
}
