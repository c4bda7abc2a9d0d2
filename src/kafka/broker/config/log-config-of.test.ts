import { expect, test } from 'vitest';
import { Admin } from '../../client/admin/admin.ts';
import { ConfigAdmin } from '../../client/admin/config-admin.ts';
import { Producer } from '../../client/producer/producer.ts';
import { startTestCluster } from '../../testing/cluster.ts';

test('the log of a broker’s only topic follows a change of its settings', async () => {
  const cluster = await startTestCluster();
  const properties = { 'bootstrap.servers': cluster.bootstrap };
  const admin = Admin.create(cluster.client(), properties);
  await cluster.run(
    admin.createTopic({ name: 't', partitionCount: 1, replicationFactor: 1, configs: {} }),
  );
  const producer = new Producer(cluster.client(), properties);
  const send = () => cluster.run(producer.sendAndWait({ topic: 't', value: new Uint8Array(5000) }));
  await send();

  const limit = { name: 'max.message.bytes', value: '1000' };
  await cluster.run(new ConfigAdmin(admin).alter({ type: 'topic', name: 't' }, [limit]));

  await expect(send()).rejects.toMatchObject({ code: 'MESSAGE_TOO_LARGE' });
  admin.close();
});
