import type { SocketAddress } from '../../base/network.ts';

/**
 * True if the request comes from our own page. A browser sends the page's origin with every request
 * that may change something. Programs such as curl send no origin and are allowed.
 */
export function isOfThisSite({ method, headers, url }: Request): boolean {
  const origin = headers.get('origin');
  if (method === 'GET' || method === 'HEAD' || origin === null) return true;
  // Only the browser can set this header, and it stays true when a proxy changes the host.
  const site = headers.get('sec-fetch-site');
  if (site !== null) return site === 'same-origin';
  const host = firstOf(headers.get('x-forwarded-host')) ?? new URL(url).host;
  const scheme = firstOf(headers.get('x-forwarded-proto')) ?? 'http';
  return origin === `${scheme}://${host}` || origin === `https://${host}`;
}

/** True if the browser reaches EFAK through a proxy with TLS. */
export function isBehindHttps({ headers }: Request): boolean {
  return (
    firstOf(headers.get('x-forwarded-proto')) === 'https' ||
    (headers.get('origin') ?? '').startsWith('https:')
  );
}

/** Returns the client's address. Only the addresses that trusted proxies have added count. */
export function clientOf(
  { headers }: Request,
  peer: SocketAddress,
  proxies: readonly string[],
): SocketAddress {
  const forwarded = headers.get('x-forwarded-for')?.split(',') ?? [];
  const hops = [...forwarded, peer.host].map((hop) =>
    hop
      .trim()
      .replace(/^::ffff:/, '')
      .slice(0, 100),
  );
  return { ...peer, host: hops.findLast((hop) => !proxies.includes(hop)) ?? peer.host };
}

function firstOf(header: string | null): string | undefined {
  return header?.split(',')[0]?.trim();
}
