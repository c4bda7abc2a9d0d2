import { LogDirLock } from '../storage/log-dir-lock.ts';
import type { KafkaConfig } from './config/kafka-config.ts';
import { type CheckedLogDirs, checkLogDirs } from './config/log-dirs-check.ts';
import type { BrokerPorts } from './network/broker-ports.ts';
import { joinZooKeeper } from './zookeeper/join-zookeeper.ts';
import type { ZkSession } from './zookeeper/zk-session.ts';

export interface NodeIdentity extends CheckedLogDirs {
  readonly config: KafkaConfig;
  /** Set in ZooKeeper mode. */
  readonly zk?: ZkSession;
}

const source = 'kafka.server.KafkaRaftServer';

/**
 * Locks the log directories and checks that they belong to this node. With KRaft they must be formatted. In ZooKeeper
 * mode, the ids come from ZooKeeper. Rejects with the errors of `startNode`.
 */
export async function claimLogDirs(
  ports: BrokerPorts,
  config: KafkaConfig,
  signal: AbortSignal,
): Promise<NodeIdentity & { unlock(): Promise<void> }> {
  if (!config.usesZooKeeper) {
    const directories = [...new Set([...config.logDirs, config.metadataLogDir])];
    const checked = await checkLogDirs(ports.files, directories, config.nodeId);
    return { ...checked, config, unlock: await lockLogDirs(ports, directories) };
  }
  for (const logDir of config.logDirs) await ports.files.makeDirectory(logDir);
  const unlock = await lockLogDirs(ports, config.logDirs);
  try {
    return { ...(await joinZooKeeper(ports, config, signal)), unlock };
  } catch (error) {
    await unlock();
    throw error;
  }
}

/**
 * Locks all log directories, or none if one fails. Returns a function that unlocks them. Rejects with
 * LogDirLockedError and FileError.
 */
async function lockLogDirs(
  { files, process, logger }: BrokerPorts,
  directories: readonly string[],
): Promise<() => Promise<void>> {
  const locks: LogDirLock[] = [];
  const unlock = async () => {
    for (const lock of locks) {
      await lock.release().catch((error: unknown) => {
        logger.log('WARN', source, 'A log directory could not be unlocked', error);
      });
    }
  };
  if (process === undefined) return unlock;
  try {
    for (const logDir of directories) locks.push(await LogDirLock.acquire(files, logDir, process));
    return unlock;
  } catch (error) {
    await unlock();
    throw error;
  }
}
