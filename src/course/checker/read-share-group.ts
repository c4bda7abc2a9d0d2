import type { Admin } from '../../kafka/client/admin/admin.ts';
import { ConfigAdmin } from '../../kafka/client/admin/config-admin.ts';
import { ShareGroupAdmin } from '../../kafka/client/share/share-group-admin.ts';
import { decodeMessage } from '../../kafka/protocol/codec.ts';
import { shareGroupStateTopic } from '../../kafka/protocol/internal-topics.ts';
import {
  shareSnapshotKey,
  shareSnapshotValue,
} from '../../kafka/protocol/schemas/records/share-snapshot.ts';
import type { OffsetRange, ShareCommit, ShareGroup } from '../model/checks/kafka.ts';
import { fail, ReadError } from '../model/checks/verdict.ts';
import { readRange } from './read-records.ts';

export async function readShareGroup(admin: Admin, id: string): Promise<ShareGroup> {
  const groups = new ShareGroupAdmin(admin);
  // Looking up a coordinator would create the offsets topic.
  if (!(await groups.list()).some(({ groupId }) => groupId === id))
    throw new ReadError(fail('foundNoGroup'));
  const [entries = []] = await new ConfigAdmin(admin).describe([{ type: 'group', name: id }]);
  return {
    memberCount: (await groups.describe(id)).members.length,
    settings: Object.fromEntries(entries.map(({ name, value }) => [name, value])),
    positions: await groups.offsets(id),
  };
}

export async function readShareCommits(
  admin: Admin,
  group: string,
  ranges: readonly OffsetRange[],
): Promise<readonly ShareCommit[]> {
  const reads = ranges.map((range) => readRange(admin, shareGroupStateTopic, range, false));
  return (await Promise.all(reads)).flat().flatMap(({ key, value }) => {
    if (key === null || value === null) return [];
    // Each begins with its version.
    const { groupId, topicId, partition } = decodeMessage(shareSnapshotKey, 0, key.subarray(2));
    const { startOffset, stateEpoch } = decodeMessage(shareSnapshotValue, 0, value.subarray(2));
    return groupId === group ? { topicId, partition, startOffset, stateEpoch } : [];
  });
}
