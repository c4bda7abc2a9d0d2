import type { IncomingMessage } from 'node:http';
import { BlockList, isIP } from 'node:net';
import { StartError } from '../../base/start-error.ts';

const familyOf = (address: string) => (isIP(address) === 6 ? 'ipv6' : 'ipv4');

/** Reads IP addresses with commas between them. Throws StartError. */
export function readTrustedProxies(text: string): BlockList {
  const proxies = new BlockList();
  for (const address of text.match(/[^\s,]+/g) ?? []) {
    if (isIP(address) === 0) {
      throw new StartError(
        `CLASSROOM_TRUSTED_PROXIES needs IP addresses, such as 127.0.0.1, but has '${address}'.`,
      );
    }
    proxies.addAddress(address, familyOf(address));
  }
  return proxies;
}

/** Returns the nearest address that is no trusted proxy. The client may have invented the entries before it. */
export function clientAddress(
  { headers, socket }: IncomingMessage,
  proxies: BlockList | undefined,
): string {
  const peer = socket.remoteAddress ?? '';
  const forwarded = String(headers['x-forwarded-for'] ?? '').match(/[^\s,]+/g) ?? [];
  return (
    [...forwarded, peer].findLast((hop) => proxies?.check(hop, familyOf(hop)) !== true) ?? peer
  );
}
