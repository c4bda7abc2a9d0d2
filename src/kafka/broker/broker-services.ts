import type { AutoTopicCreation } from './auto-topic-creation.ts';
import type { AssembledCoordinators } from './coordinator-assembly.ts';
import type { NodeServices } from './node-services.ts';
import type { ProducerIdManager } from './producer-id-manager.ts';
import type { FetchSessionCache } from './replication/fetch-session.ts';
import type { ReplicaManager } from './replication/replica-manager.ts';

/** The services for the handlers of a broker's listeners. */
export interface BrokerServices extends NodeServices, AssembledCoordinators {
  readonly replicas: ReplicaManager;
  readonly autoTopics: AutoTopicCreation;
  readonly producerIds: ProducerIdManager;
  readonly fetchSessions: FetchSessionCache;
}
