import { execFile } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { NodeNetwork } from '../../../base/host/nodejs/node-network.ts';
import { nodeScheduler } from '../../../base/host/nodejs/node-scheduler.ts';
import { VirtualNetwork } from '../../../base/host/virtual/virtual-network.ts';
import { type HttpServerOptions, serveHttp } from '../../../base/http/http-server.ts';
import { VirtualShellHost } from '../../testing/virtual-shell-host.ts';

/** What curl 7.88 printed for requests to the server below; recorded anew with RECORD=1. */
interface Case {
  readonly script: string;
  output: string;
}

const recording = join(import.meta.dirname, '../testdata/curl.json');
const cases: Case[] = JSON.parse(readFileSync(recording, 'utf8'));

/** Returns what it got. `/missing` is not there. */
const server = {
  clock: { nowMs: () => 0, monotonicMs: () => 0 },
  onError: () => undefined,
  handler: async (request) => {
    const { pathname, search } = new URL(request.url);
    if (pathname === '/redirect')
      return new Response('', { status: Number(search.slice(1)), headers: { location: '/there' } });
    if (pathname === '/login') return new Response(request.headers.get('authorization'));
    const headers = ['accept', 'content-type', 'user-agent', 'x-own'].map(
      (name) => `${name}: ${request.headers.get(name)?.replace(/^curl\/.*/, 'curl')}\n`,
    );
    const body = await request.text();
    const status = pathname === '/missing' ? 404 : 200;
    const text = `${request.method} ${pathname}${search}\n${headers.join('')}${body}\n`;
    return new Response(text, { status, headers: { 'content-type': 'text/plain' } });
  },
} satisfies Partial<HttpServerOptions>;

async function record(): Promise<void> {
  const address = { host: '127.0.0.1', port: 0 };
  const network = new NodeNetwork();
  const running = await serveHttp({ ...server, network, scheduler: nodeScheduler, address });
  const env = { ...process.env, URL: `http://127.0.0.1:${running.address.port}` };
  for (const entry of cases) {
    entry.output = await new Promise((resolve) =>
      execFile('bash', ['-c', entry.script], { env }, (_, stdout) => resolve(stdout)),
    );
  }
  await running.close(0);
  writeFileSync(recording, `${JSON.stringify(cases, null, 1)}\n`);
}

if (process.env['RECORD'] === '1') await record();

test.for(cases)('$script', async ({ script, output }) => {
  const host = await new VirtualShellHost({
    environment: { URL: 'http://worker2:8048' },
  }).prepare();
  const network = new VirtualNetwork(host.scheduler);
  Object.assign(host, { network: network.host('worker1') });
  const address = { host: 'worker2', port: 8048 };
  const place = { network: network.host('worker2'), scheduler: host.scheduler, address };
  await host.until(serveHttp({ ...server, ...place }));
  await host.run(script);
  expect(host.output.join('')).toBe(output);
});
