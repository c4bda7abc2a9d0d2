import { expect, test } from 'vitest';
import { writeFileAtomically } from '../../base/file-system.ts';
import { encodeBootstrapCheckpoint } from '../controller/features/bootstrap.ts';
import { metadataVersionLevel } from '../controller/features/metadata-version.ts';
import { TestCluster } from '../testing/cluster.ts';
import { runCommand } from '../zookeeper/testing/recorded-cluster.ts';

test.for(['3.3', '3.6'])(
  'after an upgrade from %s, running nodes register what the new metadata.version stores',
  async (release) => {
    const cluster = new TestCluster({ nodes: 3 });
    await cluster.format();
    const checkpoint = encodeBootstrapCheckpoint(metadataVersionLevel(release), 0);
    for (const { files } of cluster.nodes)
      await writeFileAtomically(files, '/kafka-logs/bootstrap.checkpoint', checkpoint);
    await cluster.start();
    await runCommand(cluster, 'kafka-topics.sh --create --topic a --replica-assignment 1:2:3');
    await cluster.stop(2);
    await cluster.start(2);
    await runCommand(cluster, 'kafka-features.sh upgrade --metadata 3.8');
    await cluster.scheduler.advance(60_000);

    const { brokers, controllers, topics } = cluster.broker.quorum.metadata.image;
    const [partition] = topics.byName.get('a')?.partitions ?? [];
    expect(controllers.size).toBe(3);
    expect(partition?.directories).toEqual([1, 2, 3].flatMap((id) => brokers.get(id)?.logDirs));
    expect(partition).toMatchObject({ leader: 1, isr: [1, 3, 2] });
    expect(cluster.logLines.join('\n')).not.toContain('UNSUPPORTED_VERSION');
    await expect(
      runCommand(cluster, `kafka-features.sh downgrade --metadata ${release}`),
    ).rejects.toThrow('might delete metadata information');
  },
);
