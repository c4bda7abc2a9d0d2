import type { Clock } from '../../../base/clock.ts';
import { type FileSystem, writeFileAtomically } from '../../../base/file-system.ts';
import type { Random } from '../../../base/random.ts';
import { encodeBootstrapCheckpoint } from '../../controller/features/bootstrap.ts';
import { newUuid } from '../../protocol/uuid.ts';
import { writeMetaProperties } from '../../storage/meta-properties.ts';

/** The level of `metadata.version` 3.8-IV0. */
const metadataVersion = 20;

export interface NodeFormat {
  readonly clusterId: string;
  readonly nodeId: number;
  /** `log.dirs`. The first directory also contains the metadata log. */
  readonly logDirs: readonly string[];
}

/**
 * Formats a node's log directories like `kafka-storage.sh format`. The voters must be in `controller.quorum.voters`.
 */
export async function formatLogDirs(
  ports: { readonly files: FileSystem; readonly clock: Clock; readonly random: Random },
  { clusterId, nodeId, logDirs }: NodeFormat,
): Promise<void> {
  const { files, clock, random } = ports;
  for (const logDir of logDirs) {
    await files.makeDirectory(logDir);
    // `meta.properties` comes last, because it marks the directory as formatted.
    if (logDir === logDirs[0]) {
      const checkpoint = encodeBootstrapCheckpoint(metadataVersion, clock.nowMs());
      await writeFileAtomically(files, `${logDir}/bootstrap.checkpoint`, checkpoint);
    }
    const directoryId = newUuid(random);
    const meta = { version: 1, clusterId, nodeId, directoryId };
    await writeMetaProperties(files, logDir, meta, clock.nowMs());
  }
}
