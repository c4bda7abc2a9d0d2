import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { readBuiltSite } from './built-site.ts';
import { createSiteServer } from './site-server.ts';

test('a page that the browser has cached gets the policy of the class', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'site-'));
  for (const name of ['lessons.json', 'verified-steps.json', 'page.html'])
    writeFileSync(join(folder, name), '[]');
  const server = createSiteServer({ site: readBuiltSite(folder), classServers: () => [] });
  onTestFinished(() => {
    server.close().closeAllConnections();
    rmSync(folder, { recursive: true });
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/page.html`;
  const first = await fetch(url);
  const second = await fetch(url, { headers: { 'if-none-match': first.headers.get('etag')! } });
  expect(second.status).toBe(304);
  expect(second.headers.get('content-security-policy')).toContain("script-src 'self'");
});
