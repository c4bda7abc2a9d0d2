import { Hono } from 'hono/tiny';
import type { HttpHandler } from '../../base/http/server-connection.ts';
import { withAllHeaders } from '../../base/http/to-request.ts';
import type { SocketAddress } from '../../base/network.ts';
import { ClientError } from '../../kafka/client/connection/client-errors.ts';
import {
  CorruptRecordError,
  UnsupportedMessageFormatError,
} from '../../kafka/protocol/records/record-errors.ts';
import { isAtLeast } from '../access/roles.ts';
import type { User } from '../access/user-store.ts';
import { withoutSecrets } from '../config/without-secrets.ts';
import { EfakError } from '../errors/problem.ts';
import { StoreError } from '../store/sql-database.ts';
import { alertRoutes } from './alert-routes.ts';
import { audited } from './audited-call.ts';
import { brokerRoutes } from './broker-routes.ts';
import { clusterRoutes } from './cluster-routes.ts';
import { connectRoutes } from './connect-routes.ts';
import type { EfakServices } from './efak-services.ts';
import { groupRoutes } from './group-routes.ts';
import { metricsRoutes } from './metrics-routes.ts';
import { moveRoutes } from './move-routes.ts';
import { page, pageRoutes } from './page-routes.ts';
import { clientOf, isOfThisSite } from './proxy.ts';
import { recordRoutes } from './record-routes.ts';
import { type ApiCall, ApiError, json, type Route } from './routes.ts';
import { schemaRoutes } from './schema-routes.ts';
import { securityRoutes } from './security-routes.ts';
import { sessionTokenOf } from './session-cookie.ts';
import { sessionRoutes } from './session-routes.ts';
import { sqlRoutes } from './sql-routes.ts';
import { topicRoutes } from './topic-routes.ts';
import { transactionRoutes } from './transaction-routes.ts';
import { userRoutes } from './user-routes.ts';

/** All routes. A test calls each of them with every role. */
export const routes: readonly Route[] = [
  ...pageRoutes,
  ...sessionRoutes,
  ...clusterRoutes,
  ...brokerRoutes,
  ...topicRoutes,
  ...recordRoutes,
  ...groupRoutes,
  ...userRoutes,
  ...alertRoutes,
  ...metricsRoutes,
  ...sqlRoutes,
  ...transactionRoutes,
  ...securityRoutes,
  ...moveRoutes,
  ...connectRoutes,
  ...schemaRoutes,
];

const securityHeaders: readonly (readonly [string, string])[] = [
  [
    'content-security-policy',
    "default-src 'none'; script-src 'self'; style-src 'self'; img-src data:; connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'",
  ],
  ['x-content-type-options', 'nosniff'],
  ['referrer-policy', 'no-referrer'],
  ['cross-origin-resource-policy', 'same-origin'],
];

interface Caller {
  readonly peer: SocketAddress;
  readonly token: string;
  readonly user: User | undefined;
}

/** Handles all of EFAK's HTTP requests. A path that is not in `routes` gets the page or a 404. */
export function efakHandler(services: EfakServices): HttpHandler {
  const app = new Hono<{ Bindings: Caller }>();
  for (const route of routes) {
    app.on(route.method, route.path, ({ env, req }) =>
      audited(route, { ...env, request: req.raw, parameters: req.param(), services }, (call) =>
        handle(route, call),
      ),
    );
  }
  app.get('*', (context) => {
    if (context.req.path.startsWith('/api/')) return context.notFound();
    return page({ request: context.req.raw, services });
  });
  app.notFound(() => refusal(new ApiError(404, 'noPage')));
  app.onError((error) => {
    throw error;
  });
  return async (request, peer) => {
    const token = sessionTokenOf(request);
    const caller = {
      peer: clientOf(request, peer, services.proxies),
      token,
      user: services.sessions.userOf(token) ?? scraperOf(request, services),
    };
    const response = isOfThisSite(request)
      ? await app.fetch(request, caller)
      : refusal(new ApiError(403, 'crossSite'));
    return withAllHeaders(response, [...response.headers, ...securityHeaders]);
  };
}

/** Prometheus authenticates with a token. It can only read the metrics. */
function scraperOf(request: Request, { scrapeToken }: EfakServices): User | undefined {
  const isScraper =
    scrapeToken !== undefined &&
    request.headers.get('authorization') === `Bearer ${scrapeToken}` &&
    new URL(request.url).pathname === '/metrics';
  return isScraper
    ? { id: 0, username: 'prometheus', role: 'tourist', mustChange: false }
    : undefined;
}

/** Errors of the caller and of the cluster become a refusal with a message. */
async function handle(route: Route, call: ApiCall): Promise<Response> {
  try {
    authorize(route, call);
    return await route.handle(call);
  } catch (thrown) {
    if (thrown instanceof StoreError) call.services.onStoreError(thrown);
    const error = withCode(thrown, call);
    if (!(error instanceof EfakError || error instanceof ClientError)) throw error;
    call.amend({ reason: withoutSecrets(error.message) });
    return refusal(error);
  }
}

function withCode(error: unknown, { user }: ApiCall): unknown {
  if (error instanceof CorruptRecordError || error instanceof UnsupportedMessageFormatError)
    return new ApiError(422, 'unreadableBatch', { reason: error.message });
  if (!(error instanceof StoreError)) return error;
  return new ApiError(503, 'databaseFailed', {
    cause: user === undefined ? { code: 'seeLog' } : error.message,
  });
}

/** `message` is English. EFAK's own errors also have a `code` and its `values`, which the page translates. */
function refusal(error: EfakError | ClientError): Response {
  const problem = error instanceof EfakError ? error.problem : undefined;
  const response = json(
    { message: error.message, ...problem },
    error instanceof ApiError ? error.status : 422,
  );
  if (problem?.code === 'tooManyAttempts')
    response.headers.set('retry-after', `${problem.values?.['seconds']}`);
  return response;
}

/** Throws ApiError unless the caller may use the route. */
function authorize({ access, path }: Route, { user }: ApiCall): void {
  if (access === 'public') return;
  if (user === undefined) throw new ApiError(401, 'notLoggedIn');
  if (access === 'any-user') return;
  if (user.mustChange) throw new ApiError(403, 'mustChangePassword');
  if (!isAtLeast(user.role, access)) {
    throw new ApiError(403, 'needsRole', { action: path, needed: access, role: user.role });
  }
}
