import { expect, test } from 'vitest';
import { serveHttp } from '../../base/http/http-server.ts';
import { startWithOrders } from '../testing/orders-scenario.ts';

test('after the address of a rule is repaired, PROBLEM arrives before NORMAL', async () => {
  const { cluster, efak } = await startWithOrders();
  const received: string[] = [];
  const handler = async (request: Request) => {
    if (!request.url.endsWith('/right')) return new Response('', { status: 404 });
    received.push(...((await request.text()).match(/(?<=\[)(PROBLEM|NORMAL)/g) ?? []));
    return new Response('ok');
  };
  const address = { host: '127.0.0.1', port: 81 };
  await cluster.run(serveHttp({ ...cluster.client('efak'), address, handler, onError: () => {} }));
  const rule = { cluster: 'cluster1', kind: 'active-brokers', channel: 'webhook' };
  const url = 'http://127.0.0.1:81';
  await efak.fetch('POST', '/api/alerts', { ...rule, threshold: 2, url: `${url}/typo` });
  await cluster.scheduler.advance(200_000);
  await efak.fetch('POST', '/api/alerts/1', { ...rule, threshold: 1, url: `${url}/right` });
  await cluster.scheduler.advance(120_000);
  expect(received).toEqual(['PROBLEM', 'NORMAL']);
});
