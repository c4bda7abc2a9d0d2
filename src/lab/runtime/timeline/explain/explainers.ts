import type { MessageSchema } from '../../../../kafka/protocol/schema.ts';
import {
  metadataRequest,
  metadataResponse,
} from '../../../../kafka/protocol/schemas/03-metadata.ts';
import {
  findCoordinatorRequest,
  findCoordinatorResponse,
} from '../../../../kafka/protocol/schemas/10-find-coordinator.ts';
import {
  apiVersionsRequest,
  apiVersionsResponse,
} from '../../../../kafka/protocol/schemas/18-api-versions.ts';
import {
  saslAuthenticateRequest,
  saslAuthenticateResponse,
} from '../../../../kafka/protocol/schemas/36-sasl-authenticate.ts';
import {
  envelopeRequest,
  envelopeResponse,
} from '../../../../kafka/protocol/schemas/58-envelope.ts';
import { type Explainer, explain } from './explainer.ts';
import { fetchApi } from './fetch.ts';
import { groupApis } from './groups.ts';
import { produceApis } from './produce.ts';
import { quorumApis } from './quorum.ts';
import { shareGroupApis } from './share-groups.ts';
import { transactionApis } from './transactions.ts';

const explainers: ReadonlyMap<MessageSchema, Explainer> = new Map([
  fetchApi,
  ...produceApis,
  ...groupApis,
  ...shareGroupApis,
  ...quorumApis,
  ...transactionApis,
  explain([apiVersionsRequest, apiVersionsResponse], {
    subject: () => 'routine',
    request: () => ({ says: 'askVersions' }),
  }),
  explain([findCoordinatorRequest, findCoordinatorResponse], {
    subject: () => 'routine',
    request: () => ({ says: 'findCoordinator' }),
  }),
  explain([metadataRequest, metadataResponse], {
    subject: () => 'routine',
    request: () => ({ says: 'askMetadata' }),
    response({ topics }, _, { topicNames }) {
      for (const { topicId, name } of topics) if (name) topicNames.set(topicId, name);
      return { says: 'responds' };
    },
  }),
  explain([saslAuthenticateRequest, saslAuthenticateResponse], {
    subject: () => 'other',
    request: () => ({ says: 'logIn' }),
  }),
  explain([envelopeRequest, envelopeResponse], {
    subject: () => 'other',
    request: () => ({ says: 'forward' }),
  }),
]);

const anyApi: Explainer = { subject: () => 'other', request: () => ({ says: 'requests' }) };

export function explainerOf(request: MessageSchema): Explainer {
  return explainers.get(request) ?? anyApi;
}
