import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

const source = readFileSync(new URL('../../../public/offline.js', import.meta.url), 'utf8');
const origin = 'https://lab.test';

interface Answering {
  respondWith(answer: Promise<Response>): void;
  readonly request: Request;
}

/** Runs the service worker in this process and requests a page from it. */
async function ask(path: string, caches: object, headers = {}): Promise<string> {
  const handlers = new Map<string, (event: Answering) => void>();
  const self = {
    location: { origin },
    addEventListener: (name: string, handler: (event: Answering) => void) =>
      handlers.set(name, handler),
  };
  const fetch = async () =>
    Object.defineProperty(new Response('from the network'), 'type', { value: 'basic' });
  new Function('self', 'caches', 'fetch', source)(self, caches, fetch);
  const answer = await new Promise<Response>((resolve, reject) => {
    const respondWith = (response: Promise<Response>) => response.then(resolve, reject);
    handlers.get('fetch')?.({ request: new Request(origin + path, { headers }), respondWith });
  });
  return answer.text();
}

const full = {
  match: async () => undefined,
  put: () => Promise.reject(new DOMException('full', 'QuotaExceededError')),
};

test.each(['/_astro/grep.abc.js', '/en/'])(
  '%s comes although the storage is full',
  async (path) => {
    expect(await ask(path, { open: async () => full })).toBe('from the network');
  },
);

test.each(['/_astro/grep.abc.js', '/en/'])(
  '%s comes although the browser blocks the storage',
  async (path) => {
    const open = () => Promise.reject(new DOMException('blocked', 'SecurityError'));
    expect(await ask(path, { open })).toBe('from the network');
  },
);

test('a refreshed file goes only to the cache, unless that is full', async () => {
  const stored = [];
  const put = async (_key, response) => stored.push(await response.text());
  const refresh = (cache) => ask('/en/', { open: async () => cache }, { 'x-refresh': '1' });
  expect([await refresh({ put }), stored]).toEqual(['', ['from the network']]);
  expect(await refresh(full)).toBe('from the network');
});
