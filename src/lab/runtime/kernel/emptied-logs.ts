import { directoryName } from '../../../base/paths.ts';
import { logFileName } from '../../../kafka/storage/log/log-file-names.ts';
import type { VirtualFiles } from './virtual-files.ts';

/**
 * Gives each partition that was left out an empty log that starts at its last high watermark, as if retention had
 * deleted the records. A log that started at 0 again would end before its groups' committed offsets.
 */
export async function restoreEmptiedLogs(
  files: VirtualFiles,
  leftOut: readonly string[],
): Promise<void> {
  if (leftOut.length === 0) return;
  for (const [path, node] of files.walk('/')) {
    if (node.kind !== 'file' || !path.endsWith('/replication-offset-checkpoint')) continue;
    const checkpoint = new TextDecoder().decode(await node.body.read(0, node.body.sizeBytes));
    for (const [, topic, partition, offset] of checkpoint.matchAll(/^(\S+) (\d+) (\d{1,15})$/gm)) {
      const name = `${topic}-${partition}`;
      const directory = `${directoryName(path)}/${name}`;
      // Another replica of the partition may have been small enough to save.
      if (!leftOut.includes(name) || files.stat(directory) !== undefined) continue;
      files.makeDirectory(directory);
      files.write(`${directory}/${logFileName(Number(offset), '.log')}`, new Uint8Array());
    }
  }
}
