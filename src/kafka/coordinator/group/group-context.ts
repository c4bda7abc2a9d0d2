import type { Decision } from '../runtime/decision.ts';
import type { ShardContext } from '../runtime/shard-context.ts';
import type { GroupConfig } from './group-config.ts';
import type { GroupRecord } from './group-record.ts';

/** The runtime's types for the records and settings of groups. */
export type GroupDecision = Decision<GroupRecord>;
export type GroupContext = ShardContext<GroupRecord, GroupConfig>;
