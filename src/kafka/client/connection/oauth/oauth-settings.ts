import type { TlsClientSettings } from '../../../../base/tls.ts';
import { ConfigError } from '../client-errors.ts';
import { readTlsIdentity } from '../tls-settings.ts';

/** How a client gets its tokens. A token callback in the client's ports takes precedence. */
export interface OAuthSettings {
  readonly mechanism: 'OAUTHBEARER';
  /** The options of the login module. */
  readonly options: ReadonlyMap<string, string>;
  readonly endpoint: TokenEndpoint | undefined;
}

/** The request for the client credentials grant (KIP-768). */
export interface TokenEndpoint {
  readonly url: string;
  /** The client's id and secret, as they are sent in Basic authentication. */
  readonly login: string;
  readonly scope: string | undefined;
  readonly tls: TlsClientSettings;
  readonly connectTimeoutMs: number;
  readonly readTimeoutMs: number;
  readonly retryBackoffMs: number;
  /** No retry begins later than this after the first attempt. */
  readonly retryBackoffMaxMs: number;
}

/** `ConfigReader` implements it. */
export interface OAuthReader {
  string(key: string, defaultValue: string): string;
  integer(key: string, defaultValue: number, min: number): number;
  boolean(key: string, defaultValue: boolean): boolean;
}

export const tokenUrlName = 'sasl.oauthbearer.token.endpoint.url';

/** Throws ConfigError. */
export function readOAuth(reader: OAuthReader, options: OAuthSettings['options']): OAuthSettings {
  const url = reader.string(tokenUrlName, '');
  const endpoint = url === '' ? undefined : readEndpoint(checkedUrl(url), reader, options);
  return { mechanism: 'OAUTHBEARER', options, endpoint };
}

function readEndpoint(
  url: string,
  reader: OAuthReader,
  options: OAuthSettings['options'],
): TokenEndpoint {
  const read = (name: string, option: string) =>
    reader.string(`sasl.oauthbearer.${name}`, '') || options.get(option)?.trim();
  const id = read('client.credentials.client.id', 'clientId');
  const secret = read('client.credentials.client.secret', 'clientSecret');
  if (!id || !secret)
    refuse(`${tokenUrlName} needs the options clientId and clientSecret in sasl.jaas.config`);
  const isEncoded = reader.boolean('sasl.oauthbearer.header.urlencode', false);
  return {
    url,
    login: [id, secret].map((part) => (isEncoded ? encodeURIComponent(part) : part)).join(':'),
    scope: read('scope', 'scope'),
    tls: { ...readTlsIdentity((name) => read(name, name), refuse), checksHostName: true },
    connectTimeoutMs: reader.integer('sasl.login.connect.timeout.ms', 0, 0) || 10_000,
    readTimeoutMs: reader.integer('sasl.login.read.timeout.ms', 0, 0) || 10_000,
    retryBackoffMs: reader.integer('sasl.login.retry.backoff.ms', 100, 0),
    retryBackoffMaxMs: reader.integer('sasl.login.retry.backoff.max.ms', 10_000, 0),
  };
}

/** The messages leave out the address, because it may hold a secret. */
function checkedUrl(text: string): string {
  if (!URL.canParse(text)) refuse(`${tokenUrlName} is not a valid URL`);
  const { protocol, hostname, username, password, href } = new URL(text);
  const isLoopback = /^(localhost|127(\.\d+){3}|\[::1\])$/.test(hostname);
  if (protocol !== 'https:' && !(protocol === 'http:' && isLoopback))
    refuse(`${tokenUrlName} must use https, or http with a loopback address`);
  if (username !== '' || password !== '')
    refuse(`${tokenUrlName} must not contain a login. Use clientId and clientSecret`);
  return href;
}

function refuse(reason: string): never {
  throw new ConfigError(reason);
}
