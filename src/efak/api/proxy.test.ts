import { expect, test } from 'vitest';
import { clientOf, isOfThisSite } from './proxy.ts';
import { sessionCookie } from './session-cookie.ts';

const post = (headers: Record<string, string>) =>
  new Request('http://efak/', { method: 'POST', headers });

test.each<[Record<string, string>, boolean]>([
  [{ origin: 'https://efak' }, true],
  [{ origin: 'https://public', 'sec-fetch-site': 'same-origin' }, true],
  [{ origin: 'http://public:81', 'x-forwarded-host': 'public:81' }, true],
  [{ origin: 'http://efak', 'x-forwarded-proto': 'https' }, false],
  [{ origin: 'https://efak:444', 'sec-fetch-site': 'same-site' }, false],
  [{ origin: 'https://other' }, false],
])('a request with %o is from our page: %s', (headers, expected) => {
  expect(isOfThisSite(post(headers))).toBe(expected);
});

test('the cookie is Secure only behind HTTPS', () => {
  expect(sessionCookie(post({ 'x-forwarded-proto': 'https' }), 't')).toContain('Secure');
  expect(sessionCookie(post({ origin: 'http://efak' }), 't')).not.toContain('Secure');
});

test('only a listed proxy can name the client', () => {
  const request = post({ 'x-forwarded-for': 'claimed, client' });
  const peer = { host: 'proxy', port: 1 };
  expect(clientOf(request, peer, ['proxy']).host).toBe('client');
  expect(clientOf(request, peer, []).host).toBe('proxy');
});
