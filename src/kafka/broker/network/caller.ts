import type { Caller } from '../../coordinator/runtime/shard-context.ts';
import type { RequestContext } from './request-context.ts';

/** Returns the data about a client that the group coordinator needs. */
export function callerOf({ clientId, client, apiVersion }: RequestContext): Caller {
  return { clientId, clientHost: client.clientHost, apiVersion };
}
