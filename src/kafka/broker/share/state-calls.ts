import { type ApiCall, call } from '../../client/connection/api-calls.ts';
import type { ShareState, StateOperation } from '../../coordinator/share/share-state.ts';
import type { MessageSchema } from '../../protocol/schema.ts';
import {
  initializeShareGroupStateRequest,
  initializeShareGroupStateResponse,
} from '../../protocol/schemas/83-initialize-share-group-state.ts';
import {
  readShareGroupStateRequest,
  readShareGroupStateResponse,
} from '../../protocol/schemas/84-read-share-group-state.ts';
import {
  writeShareGroupStateRequest,
  writeShareGroupStateResponse,
} from '../../protocol/schemas/85-write-share-group-state.ts';
import {
  deleteShareGroupStateRequest,
  deleteShareGroupStateResponse,
} from '../../protocol/schemas/86-delete-share-group-state.ts';
import {
  readShareGroupStateSummaryRequest,
  readShareGroupStateSummaryResponse,
} from '../../protocol/schemas/87-read-share-group-state-summary.ts';

/** The share coordinator's APIs. They differ only in which fields of the state their partitions have. */
export const stateCalls: Readonly<Record<StateOperation, ApiCall<MessageSchema, MessageSchema>>> = {
  initialize: call(
    'InitializeShareGroupState',
    initializeShareGroupStateRequest,
    initializeShareGroupStateResponse,
    [0, 0],
  ),
  read: call(
    'ReadShareGroupState',
    readShareGroupStateRequest,
    readShareGroupStateResponse,
    [0, 0],
  ),
  write: call(
    'WriteShareGroupState',
    writeShareGroupStateRequest,
    writeShareGroupStateResponse,
    [1, 1],
  ),
  delete: call(
    'DeleteShareGroupState',
    deleteShareGroupStateRequest,
    deleteShareGroupStateResponse,
    [0, 0],
  ),
  summarize: call(
    'ReadShareGroupStateSummary',
    readShareGroupStateSummaryRequest,
    readShareGroupStateSummaryResponse,
    [1, 1],
  ),
};

interface TopicOf<Fields> {
  readonly topicId: string;
  readonly partitions: readonly (Fields & { readonly partition: number })[];
}

export interface StateRequest {
  readonly groupId: string;
  readonly topics: readonly TopicOf<Partial<ShareState>>[];
}

export interface StateResult extends Partial<ShareState> {
  readonly errorCode?: number;
  readonly errorMessage?: string | null;
}

export interface StateResponse {
  readonly results: readonly TopicOf<StateResult>[];
}
