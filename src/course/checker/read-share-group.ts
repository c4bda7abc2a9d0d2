import type { Admin } from '../../kafka/client/admin/admin.ts';
import { ConfigAdmin } from '../../kafka/client/admin/config-admin.ts';
import { ShareGroupAdmin } from '../../kafka/client/share/share-group-admin.ts';
import type { ShareGroup } from '../model/checks/kafka.ts';
import { fail, ReadError } from '../model/checks/verdict.ts';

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
