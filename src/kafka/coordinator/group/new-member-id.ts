import { type Random, randomUuid } from '../../../base/random.ts';

/** Returns `<prefix>-<uuid>`. The prefix is the client id or the group instance id. */
export function newMemberId(random: Random, prefix: string): string {
  return `${prefix}-${randomUuid(random)}`;
}
