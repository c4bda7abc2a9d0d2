import type { AclOperationName, ResourceTypeName } from '../../protocol/acls.ts';
import type { KafkaPrincipal } from './principal.ts';

/** One thing that a client wants to do. */
export interface Action {
  readonly operation: AclOperationName;
  readonly resourceType: ResourceTypeName;
  readonly resourceName: string;
  /** The name of the request's API, for the log. Undefined if a refusal is normal and not logged. */
  readonly api?: string | undefined;
}

/** The client of a request. `clientHost` is `/` and its address. */
export interface AuthorizedClient {
  readonly principal: KafkaPrincipal;
  readonly clientHost: string;
}

/** Decides what clients may do (Kafka's `Authorizer`). */
export interface Authorizer {
  authorize(client: AuthorizedClient, action: Action): boolean;
  /** Returns whether the client may do this with at least one resource of the type (KIP-679). */
  authorizeAny(
    client: AuthorizedClient,
    operation: AclOperationName,
    resourceType: ResourceTypeName,
  ): boolean;
}
