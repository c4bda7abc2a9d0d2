import { parseConnectString } from '../../kafka/zookeeper/client/connect-string.ts';
import { sendWord } from '../../kafka/zookeeper/client/send-word.ts';
import { childrenOf, readZnode } from '../../kafka/zookeeper/client/znodes.ts';
import {
  ZooKeeperClient,
  type ZooKeeperClientPorts,
} from '../../kafka/zookeeper/client/zookeeper-client.ts';
import { ignoring, KeeperError } from '../../kafka/zookeeper/wire/keeper-error.ts';
import type { ZooKeeper } from '../model/checks/kafka.ts';
import { fail, ReadError } from '../model/checks/verdict.ts';

const sessionTimeoutMs = 6000;

export function zooKeeperView(ports: ZooKeeperClientPorts, servers: string): ZooKeeper {
  const connect = parseConnectString(servers);
  if (connect === undefined) throw new Error(`${servers} is not a list of ZooKeeper servers`);
  const modes = () =>
    Promise.all(
      connect.servers.map(
        async (server) => /^Mode: (\w+)/m.exec(await sendWord(ports, server, 'srvr'))?.[1] ?? null,
      ),
    );
  const ask = async <T>(use: (client: ZooKeeperClient) => Promise<T>): Promise<T> => {
    const found = await modes();
    const serving = connect.servers.filter((_, index) => found[index] !== null);
    const unreachable = new ReadError(fail('foundNoZooKeeper'));
    if (serving.length === 0) throw unreachable;
    const client = new ZooKeeperClient(ports, { ...connect, servers: serving, sessionTimeoutMs });
    try {
      return await use(client);
    } catch (error) {
      throw error instanceof KeeperError ? unreachable : error;
    } finally {
      await client.close();
    }
  };
  return {
    modes,
    get: (path) => ask(async (client) => (await readZnode(client, path))?.text),
    children: (path) =>
      ask(async (client) => (await childrenOf(client, path).catch(ignoring('NoNode'))) ?? []),
  };
}
