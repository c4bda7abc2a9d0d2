import type { Lab } from './lab.ts';
import { fail, ReadError } from './verdict.ts';

/**
 * Reads a file in the learner's home. Fails the check if the file is older than the cluster, or older than the note
 * `after`. This happens when a learner resets the cluster and keeps the old files.
 */
export async function readNote(lab: Lab, file: string, after?: string): Promise<string> {
  const machine = lab.machine();
  const written = await machine.stat(`~/${file}`);
  const older = await machine.stat(after ? `~/${after}` : '/data/kafka/meta.properties');
  if (written !== undefined && (older?.modifiedAtMs ?? -1) < written.modifiedAtMs)
    return await machine.read(`~/${file}`);
  throw new ReadError(fail(after ? 'foundTooEarly' : 'foundStale', { 1: file, 2: after ?? '' }));
}
