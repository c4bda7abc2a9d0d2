import { controllerIdOf } from '../../zookeeper/client/kafka-znodes.ts';
import {
  creation,
  deletion,
  ensurePath,
  transact,
  update,
  watchZnode,
} from '../../zookeeper/client/znodes.ts';
import { ignoring } from '../../zookeeper/wire/keeper-error.ts';
import { createModes } from '../../zookeeper/wire/messages.ts';
import { controllerText } from './zk-data.ts';
import type { ZkSession } from './zk-session.ts';

export const controllerPath = '/controller';
export const epochPath = '/controller_epoch';

export interface Election {
  /** Undefined while there is no controller. */
  readonly leaderId: number | undefined;
  readonly epoch: number;
  /** The version of `/controller_epoch`. Each write of the controller checks it. */
  readonly epochVersion: number;
}

/**
 * Reads and watches `/controller`. If it is missing, tries to create it and to increment `/controller_epoch` in one
 * multi (`KafkaController.elect`). The watch then fires, and the next call returns the winner. Rejects with KeeperError.
 */
export async function elect(zk: ZkSession, brokerId: number, nowMs: number): Promise<Election> {
  const controller = await watchZnode(zk, controllerPath);
  const stored = await watchZnode(zk, epochPath);
  const epoch = Number(/^\d{1,9}$/.exec(stored?.text ?? '') ?? 0);
  const vacant = { leaderId: undefined, epoch, epochVersion: stored?.stat.version ?? 0 };
  if (stored === undefined) {
    await ensurePath(zk, epochPath, '0');
    return vacant;
  }
  if (controller === undefined) {
    await transact(zk, [
      creation(controllerPath, controllerText(brokerId, nowMs), createModes.ephemeral),
      update(epochPath, String(epoch + 1), vacant.epochVersion),
    ]).catch(ignoring('NodeExists', 'BadVersion'));
    return vacant;
  }
  const leaderId = controllerIdOf(controller.text);
  // The znode of an earlier session of this broker does not make it the controller.
  if (controller.stat.ephemeralOwner !== zk.sessionId)
    return leaderId === brokerId ? vacant : { ...vacant, leaderId };
  if (leaderId === brokerId && controller.stat.czxid === stored.stat.mzxid)
    return { ...vacant, leaderId };
  // A client has changed one of the two znodes by hand. Start a new election.
  await zk.call(deletion(controllerPath)).catch(ignoring('NoNode'));
  return vacant;
}
