import { withAllHeaders } from '../../base/http/to-request.ts';
import { isBehindHttps } from './proxy.ts';

const maxAgeSeconds = 604_800;

/**
 * The cookie's name contains the port, because browsers share cookies between the ports of a host.
 * Otherwise two EFAKs on one host would log each other out.
 */
function cookieName(request: Request): string {
  const { port } = new URL(request.url);
  return `efak-${port === '' ? '80' : port}`;
}

export function sessionTokenOf(request: Request): string {
  const name = `${cookieName(request)}=`;
  const cookies = (request.headers.get('cookie') ?? '').split(/; */);
  return cookies.find((cookie) => cookie.startsWith(name))?.slice(name.length) ?? '';
}

/** An empty token deletes the cookie. */
export function sessionCookie(request: Request, token: string): string {
  const maxAge = token === '' ? 0 : maxAgeSeconds;
  const secure = isBehindHttps(request) ? '; Secure' : '';
  return `${cookieName(request)}=${token}; Path=/; HttpOnly; SameSite=Strict; Max-Age=${maxAge}${secure}`;
}

export function withCookie(response: Response, cookie: string): Response {
  return withAllHeaders(response, [...response.headers, ['set-cookie', cookie]]);
}
