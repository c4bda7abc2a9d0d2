import { expect, onTestFinished, test } from 'vitest';
import { serveHttp } from '../../../../base/http/http-server.ts';
import { startTestCluster } from '../../../testing/cluster.ts';
import { ConfigReader } from '../client-config.ts';
import { bearerToken } from './bearer-token.ts';
import { readOAuth, tokenUrlName } from './oauth-settings.ts';

const options = new Map(
  Object.entries({ clientId: 'app', clientSecret: 's3', scope: 'a b', extension_pool: 'p' }),
);
const settingsFor = (url: string) => readOAuth(new ConfigReader({ [tokenUrlName]: url }), options);
const issued = (value: string) => new Response(`{"access_token":"${value}","expires_in":1000}`);

/** The endpoint is unavailable after these responses. */
async function endpointWith(...responses: Response[]) {
  const cluster = await startTestCluster();
  const ports = cluster.client();
  const requests: string[] = [];
  const handler = async (request: Request) => {
    requests.push(`${request.headers.get('authorization')} ${await request.text()}`);
    return responses.shift() ?? new Response('', { status: 503 });
  };
  const server = await cluster.run(
    serveHttp({ ...ports, address: { host: '', port: 80 }, handler, onError: () => {} }),
  );
  onTestFinished(() => cluster.run(server.close()));
  let skippedMs = 0;
  const clock = {
    nowMs: () => ports.clock.nowMs() + skippedMs,
    monotonicMs: () => ports.clock.monotonicMs(),
  };
  const tokenAfter = (seconds: number) => {
    skippedMs += 1000 * seconds;
    return cluster.run(bearerToken({ ...ports, clock }, settingsFor('http://localhost/token')));
  };
  return { requests, tokenAfter };
}

test('a token is shared, replaced early, and used until it expires if the endpoint is down', async () => {
  const { requests, tokenAfter } = await endpointWith(
    issued('a'),
    new Response('', { status: 429 }),
    issued('b'),
  );
  expect(await tokenAfter(0)).toEqual({ value: 'a', extensions: { pool: 'p' } });
  expect(await tokenAfter(700)).toMatchObject({ value: 'a' });
  expect(requests).toEqual([`Basic ${btoa('app:s3')} grant_type=client_credentials&scope=a%20b`]);
  expect(await tokenAfter(150)).toMatchObject({ value: 'b' });
  expect(await tokenAfter(850)).toMatchObject({ value: 'b' });
  await expect(tokenAfter(200)).rejects.toThrow('HTTP 503');
});

test.each([
  [307, '', /HTTP 307. Redirects are not followed$/],
  [401, '{"error":"invalid_client","error_description":"s3"}', /HTTP 401 \(invalid_client\)$/],
  [200, '<html>s3', /has no access_token$/],
])(
  'HTTP %d is reported without its text, and is not retried at once',
  async (status, body, message) => {
    const { requests, tokenAfter } = await endpointWith(
      new Response(body, { status, headers: { location: '/other' } }),
    );
    for (const seconds of [0, 1]) await expect(tokenAfter(seconds)).rejects.toThrow(message);
    expect(requests).toHaveLength(1);
  },
);

test.each([
  'http://login.test/',
  'http://127.0.0.1.test/',
  'file:///token',
  'https://a:b@localhost/',
  'token',
])('the settings refuse the URL %s', (url) => {
  expect(() => settingsFor(url)).toThrow(tokenUrlName);
});
