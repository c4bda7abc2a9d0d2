import type { AclOperationName, ResourceTypeName } from '../../protocol/acls.ts';
import { type ErrorCode, errorCodeOf } from '../../protocol/error-codes.ts';
import type { MessageInput, MessageOf, MessageSchema } from '../../protocol/schema.ts';
import { type Outcome, respond } from '../network/request-context.ts';
import type { Awaitable } from '../network/route.ts';
import type { NodeServices } from '../node-services.ts';
import type { Access } from './access.ts';

/** A request, before its handler sees it. */
export interface GuardedCall<Request, Response> {
  readonly access: Access;
  readonly request: Request;
  readonly apiVersion: number;
  readonly node: NodeServices;
  /** Returns the response for a request that is refused as a whole. */
  refuse(errorCode: ErrorCode): Outcome<Response>;
  /** Runs the handler with the parts of the request that are allowed. `change` may add refusals to the response. */
  pass(
    request: Request,
    change?: (response: Response) => Response,
    apiVersion?: number,
  ): Awaitable<Outcome<Response>>;
}

/** Checks the requests of one API. */
export interface Guard {
  readonly apiKey: number;
  // The schemas fix the types of request and response. See `guard`.
  readonly handle: (
    call: GuardedCall<unknown, Record<string, unknown>>,
  ) => Awaitable<Outcome<Record<string, unknown>>>;
}

export const clusterDenied: ErrorCode = 'CLUSTER_AUTHORIZATION_FAILED';
export const groupDenied: ErrorCode = 'GROUP_AUTHORIZATION_FAILED';
export const topicDenied: ErrorCode = 'TOPIC_AUTHORIZATION_FAILED';
export const transactionDenied: ErrorCode = 'TRANSACTIONAL_ID_AUTHORIZATION_FAILED';
/** The code of `topicDenied`, for the parts of a response. */
export const topicDeniedCode = errorCodeOf(topicDenied);

export function guard<const Q extends MessageSchema, const S extends MessageSchema>(
  request: Q,
  _response: S,
  handle: (call: GuardedCall<MessageOf<Q>, MessageInput<S>>) => Awaitable<Outcome<MessageInput<S>>>,
): Guard {
  return { apiKey: request.apiKey ?? -1, handle: handle as unknown as Guard['handle'] };
}

/** The API needs no rights. */
export function free({ apiKey = -1 }: MessageSchema): Guard {
  return { apiKey, handle: ({ pass, request }) => pass(request) };
}

/** The whole request needs one right for the cluster. */
export function cluster({ apiKey = -1 }: MessageSchema, operation: AclOperationName): Guard {
  return {
    apiKey,
    handle: ({ access, request, refuse, pass }) =>
      access.mayCluster(operation) ? pass(request) : refuse(clusterDenied),
  };
}

/** The whole request needs one right for the resource that it names. */
export function resource<const Q extends MessageSchema>(
  { apiKey = -1 }: Q,
  [operation, resourceType]: readonly [AclOperationName, ResourceTypeName],
  nameOf: (request: MessageOf<Q>) => string,
): Guard {
  const error = resourceType === 'GROUP' ? groupDenied : transactionDenied;
  return {
    apiKey,
    handle: ({ access, request, refuse, pass }) =>
      access.may(operation, resourceType, nameOf(request as MessageOf<Q>))
        ? pass(request)
        : refuse(error),
  };
}

/**
 * Runs the handler with the allowed items of a list, and adds the refused ones to the response. If all items are
 * refused, the handler does not run, because an empty list may mean something else.
 */
export function passAllowed<Request, Response, Item>(
  { request, pass }: GuardedCall<Request, Response>,
  { allowed, denied }: { readonly allowed: readonly Item[]; readonly denied: readonly Item[] },
  parts: {
    readonly narrow: (allowed: readonly Item[]) => Request;
    /** `response` is empty if the handler did not run. */
    readonly add: (response: Response, denied: readonly Item[]) => Response;
  },
): Awaitable<Outcome<Response>> {
  if (denied.length === 0) return pass(request);
  if (allowed.length === 0) return respond(parts.add({} as Response, denied));
  return pass(parts.narrow(allowed), (response) => parts.add(response, denied));
}
