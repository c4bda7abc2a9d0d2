import { expect, test, vi } from 'vitest';
import { fileError } from '../../base/error-text.ts';
import type { AuditEntry } from '../store/audit-store.ts';
import { orders, startWithOrders } from '../testing/orders-scenario.ts';
import { routes } from './efak-handler.ts';

const diskFull = fileError('ENOSPC', '/ke/db/ke.db');

test('no route changes anything while the audit log cannot be saved, and later saves work', async () => {
  const { efak } = await startWithOrders({
    properties: { 'cluster1.efak.connect.urls': 'http://connect:8083' },
  });
  const valid = {
    ...{ name: 'new', count: 2, topic: 'orders', to: 'latest', confirm: 'yes' },
    ...{ username: 'ann', password: 'long-enough', current: '123456', role: 'dev' },
    ...{ cluster: 'cluster1', kind: 'offline', type: 'user', quota: 'request_percentage' },
    ...{ principal: 'User:ann', resource: 'TOPIC', operation: 'READ' },
  };
  const names: Record<string, string> = {
    alias: 'cluster1',
    topic: 'orders',
    group: 'billing',
    id: '2',
  };
  const before = await efak.json('GET', orders);
  const disk = vi.spyOn(efak.files, 'rename').mockRejectedValue(diskFull);
  expect((await efak.logIn()).status).toBe(200);
  for (const { method, path } of routes) {
    // `moves.test.ts` has the routes that need a running move.
    if (method === 'GET' || /(session|sql|test|moves\/\w+)$/.test(path)) continue;
    const plan = [{ topic: 'orders', partition: 0, from: [1], to: [1] }];
    const response = await efak.fetch(
      method,
      path.replace(/:(\w+)/g, (_, name) => names[name]!),
      path.endsWith('moves') ? { plan } : valid,
    );
    expect(await response.text(), `${method} ${path}`).toContain('nothing was changed');
  }
  disk.mockRestore();
  expect(await efak.json('GET', orders)).toEqual(before);
  expect((await efak.fetch('POST', '/api/users', valid)).status).toBe(201);
  const restarted = await efak.startFromDisk();
  expect((await restarted.logIn('ann', 'long-enough')).status).toBe(200);
  await restarted.stop();
});

test('a change whose result cannot be saved is reported as done, and has its entry on disk', async () => {
  const { efak } = await startWithOrders();
  const rename = efak.files.rename.bind(efak.files);
  const disk = vi
    .spyOn(efak.files, 'rename')
    .mockImplementationOnce(rename)
    .mockRejectedValueOnce(diskFull);
  expect((await efak.fetch('DELETE', orders)).status).toBe(200);
  disk.mockRestore();
  const restarted = await efak.startFromDisk();
  const [entry] = await restarted.json<AuditEntry[]>('GET', '/api/audit');
  expect(entry).toMatchObject({ action: `DELETE ${orders}`, status: 0 });
  await restarted.stop();
});

test('a session survives a killed EFAK, and so does a logout', async () => {
  const { efak } = await startWithOrders();
  const cookie = (await efak.logIn()).headers.get('set-cookie')!.split(';')[0]!;
  const second = await efak.startFromDisk();
  expect((await second.fetch('GET', orders, undefined, { cookie })).status).toBe(200);
  await second.fetch('DELETE', '/api/session');
  const third = await second.startFromDisk();
  expect((await third.fetch('GET', orders, undefined, { cookie })).status).toBe(401);
  await second.stop();
  await third.stop();
});
