import { fetchOver } from '../../base/http/fetch-over.ts';
import type { Network } from '../../base/network.ts';
import type { SendHttp } from './rest-client.ts';

const connectTimeoutMs = 10_000;

/** Sends plain http over the network port. For hosts without their own HTTPS client, such as lab machines. */
export function sendOver(network: Network): SendHttp {
  return async ({ protocol, hostname, host, port, pathname, search }, options) => {
    if (protocol !== 'http:') throw new TypeError('only http:// addresses work here');
    const address = { host: hostname, port: Number(port || 80) };
    const connection = await network.connect(address, {
      timeoutMs: connectTimeoutMs,
      signal: options.signal,
    });
    return await fetchOver(connection, host, pathname + search, options);
  };
}
