import { expect, test } from 'vitest';
import { writeFileAtomically } from '../../base/file-system.ts';
import { TestCluster } from '../testing/cluster.ts';
import { runCommand } from '../zookeeper/testing/recorded-cluster.ts';
import { encodeBootstrapCheckpoint } from './features/bootstrap.ts';
import { LATEST_METADATA_VERSION, MINIMUM_BOOTSTRAP_VERSION } from './features/metadata-version.ts';
import { recordsOfImage } from './image/image-records.ts';
import { encodeMetadataRecord } from './image/metadata-record.ts';

const levels = [...Array(LATEST_METADATA_VERSION + 1).keys()].slice(MINIMUM_BOOTSTRAP_VERSION);

test.for(levels)(
  'a cluster with metadata.version %i creates topics and snapshots',
  async (level) => {
    const cluster = new TestCluster();
    await cluster.format();
    await writeFileAtomically(
      cluster.files,
      '/kafka-logs/bootstrap.checkpoint',
      encodeBootstrapCheckpoint(level, 0),
    );
    const { quorum } = await cluster.start();
    await runCommand(cluster, 'kafka-topics.sh --create --topic orders');
    expect(() =>
      [...recordsOfImage(quorum.metadata.image)].map(encodeMetadataRecord),
    ).not.toThrow();
  },
);
