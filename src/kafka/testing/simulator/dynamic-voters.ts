import { type FileSystem, writeFileAtomically } from '../../../base/file-system.ts';
import { SeededRandom } from '../../../base/host/virtual/seeded-random.ts';
import { newUuid } from '../../protocol/uuid.ts';
import type { Voter } from '../../raft/voters/voter-set.ts';
import { votersCheckpoint, votersCheckpointName } from '../../tools/storage/voters-checkpoint.ts';
import { workerName } from './story.ts';

const listenerName = 'CONTROLLER';
const port = 9093;

/** Returns a machine's directory id. It is the same for every seed. */
export function directoryIdOf(id: number): string {
  return newUuid(new SeededRandom(1000 + id));
}

export function voterOf(id: number): Voter {
  const endpoints = [{ name: listenerName, host: workerName(id), port }];
  return { id, directoryId: directoryIdOf(id), endpoints, minVersion: 0, maxVersion: 1 };
}

/**
 * Starts the metadata log with a snapshot that lists all machines as voters, like `kafka-storage.sh
 * format --initial-controllers` (KIP-853).
 */
export async function formatVoters(
  files: FileSystem,
  metadataFolder: string,
  ids: readonly number[],
): Promise<void> {
  await files.makeDirectory(metadataFolder);
  const voters = ids.map((id) => {
    const directoryId = directoryIdOf(id);
    return { nodeId: id, directoryId, host: workerName(id), port };
  });
  const content = votersCheckpoint(voters, listenerName, 0);
  await writeFileAtomically(files, `${metadataFolder}/${votersCheckpointName}`, content);
}
