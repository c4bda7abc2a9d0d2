import { answerJoin, answerSync, type ClassicGroup } from './classic-group.ts';
import { ConsumerGroup } from './consumer/consumer-group.ts';
import type { ConsumerGroups } from './consumer/consumer-groups.ts';
import { isConsumerRecord } from './consumer/consumer-record.ts';
import {
  canDowngrade,
  canUpgrade,
  downgradeRecords,
  upgradeRecords,
} from './consumer/migration.ts';
import type { GroupContext } from './group-context.ts';
import { joinFailure, syncFailure } from './group-member.ts';
import { type GroupRecord, groupMetadataRecord } from './group-record.ts';
import type { Rebalance } from './rebalance.ts';

interface MigrationParts {
  readonly context: GroupContext;
  readonly classicGroups: ReadonlyMap<string, ClassicGroup>;
  readonly consumerGroups: ConsumerGroups;
  readonly rebalance: Rebalance;
}

/** Turns classic groups into consumer groups and back while their members work (`group.consumer.migration.policy`). */
export class GroupMigration {
  readonly #parts: MigrationParts;

  constructor(parts: MigrationParts) {
    this.#parts = parts;
  }

  /**
   * Returns the group that a member with the new protocol joins. Adds the records of a classic group that becomes a
   * consumer group for it. Returns undefined if the classic group has to stay.
   */
  groupToJoin(groupId: string, records: GroupRecord[]): ConsumerGroup | undefined {
    const { context, classicGroups, consumerGroups } = this.#parts;
    const known = consumerGroups.get(groupId);
    if (known !== undefined) return known;
    const group = new ConsumerGroup(groupId);
    const classic = classicGroups.get(groupId);
    if (classic === undefined) return group;
    if (classic.members.size === 0) {
      records.push(groupMetadataRecord(groupId, null));
      return group;
    }
    if (!canUpgrade(classic, context)) return undefined;
    const upgrade = upgradeRecords(classic, context.config.topics);
    for (const record of upgrade) if (isConsumerRecord(record)) group.replay(record);
    records.push(...upgrade);
    return group;
  }

  /** Runs after the records of `groupToJoin` were replayed. `classic` is the group as it was before. */
  onUpgraded(classic: ClassicGroup): void {
    for (const member of classic.members.values()) {
      answerJoin(member, joinFailure('REBALANCE_IN_PROGRESS', member.memberId));
      answerSync(member, syncFailure('REBALANCE_IN_PROGRESS'));
    }
    const { groupId } = classic;
    const group = this.#parts.consumerGroups.get(groupId);
    for (const member of group?.members.values() ?? []) {
      if (member.classicMemberMetadata === null) continue;
      this.#parts.consumerGroups.keepAlive({ groupId, memberId: member.memberId }, member);
    }
  }

  /** Turns the group into a classic one if the last member with the new protocol has left. */
  maybeDowngrade(groupId: string): void {
    const { context, consumerGroups } = this.#parts;
    const group = consumerGroups.get(groupId);
    if (group === undefined || !canDowngrade(group, context)) return;
    context.run((decision) => {
      const nowMs = context.clock.nowMs();
      for (const record of downgradeRecords(group, context.config.topics, nowMs)) {
        decision.write(record);
      }
      decision.onAppended((errorCode) => {
        if (errorCode === 'NONE') this.#onDowngraded(groupId);
      });
    });
  }

  #onDowngraded(groupId: string): void {
    const { context, classicGroups, rebalance } = this.#parts;
    const group = classicGroups.get(groupId);
    if (group === undefined) return;
    for (const member of group.members.values()) rebalance.keepAlive(group, member);
    context.run((decision) => {
      const reason = `Downgrade group ${groupId} from consumer to classic.`;
      rebalance.maybePrepare(decision, group, reason);
    });
  }
}
