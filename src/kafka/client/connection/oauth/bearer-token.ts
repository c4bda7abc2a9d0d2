import type { Disposable } from '../../../../base/disposable.ts';
import type { Network } from '../../../../base/network.ts';
import type { BearerToken } from '../../../protocol/sasl/sasl-client.ts';
import { AuthenticationError } from '../client-errors.ts';
import type { ClientPorts, TokenCallback } from '../client-ports.ts';
import { unsecuredToken } from './jwt.ts';
import { type OAuthSettings, type TokenEndpoint, tokenUrlName } from './oauth-settings.ts';
import { requestToken } from './request-token.ts';

/** Java's default for `sasl.login.refresh.window.factor`. */
const refreshShare = 0.8;
/** Clients reconnect many times a second. An identity provider may lock them out for that. */
const failureBackoffMs = 5_000;
const callbackTimeoutMs = 30_000;

/** Returns the token for one login. Rejects with AuthenticationError. */
export async function bearerToken(
  ports: ClientPorts,
  { options, endpoint }: OAuthSettings,
): Promise<BearerToken> {
  const extensions: Record<string, string> = {};
  for (const [option, text] of options) {
    const name = /^(?:extension|unsecuredLoginExtension)_(.*)/.exec(option)?.[1];
    if (name !== undefined) extensions[name] = text;
  }
  if (ports.tokenCallback !== undefined) {
    const token = await call(ports, ports.tokenCallback);
    return { value: token.value.trim(), extensions: { ...extensions, ...token.extensions } };
  }
  const value = endpoint
    ? await cacheOf(ports, endpoint).token()
    : unsecuredToken(options, ports.clock.nowMs());
  if (value !== undefined) return { value, extensions };
  throw new AuthenticationError(`OAUTHBEARER has no token. Set ${tokenUrlName}`);
}

async function call({ scheduler }: ClientPorts, callback: TokenCallback): Promise<BearerToken> {
  let timer: Disposable | undefined;
  const failure = (what: string, cause?: unknown) =>
    new AuthenticationError(`The OAuth token callback ${what}`, { cause });
  const token = await new Promise<string | BearerToken>((resolve, reject) => {
    timer = scheduler.after(callbackTimeoutMs, () => reject(failure('timed out')));
    // The callback's own message is not repeated, because it may hold a secret.
    Promise.resolve()
      .then(callback)
      .then(resolve, (cause) => reject(failure("threw an error. It is this error's cause", cause)));
  }).finally(() => timer?.dispose());
  if (typeof token === 'string') return { value: token };
  if (typeof token?.value === 'string') return token;
  throw failure('must return a string, or an object with the string value');
}

/** All clients of a program share the token of an endpoint. */
const caches = new WeakMap<Network, Map<string, TokenCache>>();

function cacheOf(ports: ClientPorts, endpoint: TokenEndpoint): TokenCache {
  const known = caches.get(ports.network) ?? new Map<string, TokenCache>();
  const key = JSON.stringify(endpoint);
  const cache = known.get(key) ?? new TokenCache(ports, endpoint);
  caches.set(ports.network, known.set(key, cache));
  return cache;
}

class TokenCache {
  readonly #ports: ClientPorts;
  readonly #endpoint: TokenEndpoint;
  #request: Promise<string> | undefined;
  #refreshAtMs = 0;
  #last = { value: '', expiresAtMs: 0 };

  constructor(ports: ClientPorts, endpoint: TokenEndpoint) {
    this.#ports = ports;
    this.#endpoint = endpoint;
  }

  token(): Promise<string> {
    if (this.#request === undefined || this.#refreshAtMs <= this.#ports.clock.nowMs())
      this.#request = this.#refresh();
    return this.#request;
  }

  /** Falls back to the last token while that is valid. */
  async #refresh(): Promise<string> {
    const { clock, logger } = this.#ports;
    const startMs = clock.nowMs();
    this.#refreshAtMs = Number.POSITIVE_INFINITY;
    try {
      const { value, lifetimeMs } = await requestToken(this.#ports, this.#endpoint);
      this.#last = { value, expiresAtMs: startMs + lifetimeMs };
      this.#refreshAtMs = startMs + refreshShare * lifetimeMs;
    } catch (error) {
      this.#refreshAtMs = clock.nowMs() + failureBackoffMs;
      if (this.#last.expiresAtMs <= clock.nowMs()) throw error;
      this.#refreshAtMs = Math.min(this.#refreshAtMs, this.#last.expiresAtMs);
      const source = 'org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule';
      logger?.log('WARN', source, (error as Error).message);
    }
    return this.#last.value;
  }
}
