import type { AuditEntry } from '../store/audit-store.ts';
import { StoreError } from '../store/sql-database.ts';
import type { ApiCall, Route } from './routes.ts';

/**
 * Handles a request with its entry in the audit log. Every request that may change something gets
 * an entry, even if it is refused.
 */
export async function audited(
  route: Route,
  given: Omit<ApiCall, 'note' | 'amend' | 'beginChange'>,
  handle: (call: ApiCall) => Promise<Response>,
): Promise<Response> {
  const { services, user, peer, parameters } = given;
  const { audit, clock, persist, onStoreError } = services;
  const target = route.path.replace(/:(\w+)/g, (_, name: string) => parameters[name] ?? '');
  const entry: AuditEntry = {
    at_ms: clock.nowMs(),
    username: user?.username ?? '',
    host: peer.host,
    action: `${route.method} ${target}`,
    detail: '',
    status: 0,
    reason: '',
  };
  let id: number | undefined;
  const note = (detail: string) => {
    entry.detail = detail;
  };
  const amend: ApiCall['amend'] = (fields) => void Object.assign(entry, fields);
  const beginChange = async () => {
    try {
      id = await audit.add(entry);
      await persist();
    } catch (error) {
      if (!(error instanceof StoreError)) throw error;
      const message = `${error.message}; nothing was changed, because the audit log comes first`;
      throw new StoreError(message, { cause: error });
    }
  };
  let status = 500;
  try {
    const response = await handle({ ...given, note, amend, beginChange });
    status = response.status;
    return response;
  } finally {
    // Without this, requests without a session could fill the audit log.
    const isNoise = user === undefined && route.path !== '/api/session';
    if (route.method !== 'GET' && !isNoise && status !== 429) {
      // The change is made, so a failure here must not turn the response into an error.
      await audit.finish(id, { ...entry, status: entry.status || status }).catch(onStoreError);
      if (id !== undefined) await persist().catch(onStoreError);
    }
  }
}
