import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { fileURLToPath } from 'node:url';
import { build, type Plugin } from 'esbuild';
import type { Page } from 'playwright-core';
import { launchChromium } from './chromium.ts';

/** A page in Chromium with the scripts of a test, bundled and served without the site. */
export interface BrowserLab {
  readonly page: Page;
  /** The page's requests to other origins. There should be none. */
  readonly foreignRequests: readonly string[];
  readonly errors: readonly string[];
  close(): Promise<void>;
}

export interface BrowserLabOptions {
  /** Entry files, relative to `src`. They are served as `/NAME.js`. */
  readonly entries: readonly string[];
  /** The entry that the page loads. */
  readonly page: string;
  /** Opens the page as `http://lab.test`, which is not a secure context. */
  readonly isInsecure?: boolean;
  /** Sends the headers that allow shared memory, as the site does. */
  readonly isIsolated?: boolean;
  readonly plugins?: readonly Plugin[];
}

/** The zstd package loads this file from the folder of its bundle. */
const zstdModule = new URL(
  '../../../node_modules/@bokuweb/zstd-wasm/dist/web/zstd.wasm',
  import.meta.url,
);
const sourceFolder = fileURLToPath(new URL('../..', import.meta.url));

export async function openBrowserLab(options: BrowserLabOptions): Promise<BrowserLab> {
  const files = await bundle(options);
  const server = createServer((request, response) => {
    const path = request.url ?? '/';
    if (options.isIsolated) {
      response.setHeader('cross-origin-opener-policy', 'same-origin');
      response.setHeader('cross-origin-embedder-policy', 'require-corp');
    }
    const file = files.get(path);
    if (path === '/') {
      response.setHeader('content-type', 'text/html');
      response.end(
        `<!doctype html><link rel="icon" href="data:,"><script type="module" src="/${options.page}.js"></script>`,
      );
    } else if (path === '/zstd.wasm') {
      response.setHeader('content-type', 'application/wasm');
      response.end(readFileSync(zstdModule));
    } else if (file) {
      response.setHeader('content-type', 'text/javascript');
      response.end(file);
    } else {
      response.statusCode = 404;
      response.end();
    }
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const { port } = server.address() as AddressInfo;
  const origin = `http://${options.isInsecure ? 'lab.test' : '127.0.0.1'}:${port}`;
  const browser = await launchChromium();
  const page = await browser.newPage();
  const foreignRequests: string[] = [];
  const errors: string[] = [];
  page.on('request', (request) => {
    if (!/^(data|blob):/.test(request.url()) && !request.url().startsWith(origin))
      foreignRequests.push(request.url());
  });
  page.on('pageerror', (error) => errors.push(error.stack ?? error.message));
  page.on('console', (message) => {
    if (message.type() === 'error') errors.push(message.text());
  });
  await page.goto(`${origin}/`);
  const close = async () => {
    await browser.close();
    await new Promise((resolve) => server.close(resolve));
  };
  return { page, foreignRequests, errors, close };
}

async function bundle(options: BrowserLabOptions): Promise<ReadonlyMap<string, Uint8Array>> {
  const result = await build({
    entryPoints: options.entries.map((entry) => ({
      in: `${sourceFolder}${entry}`,
      out: nameOf(entry),
    })),
    outdir: '/out',
    write: false,
    bundle: true,
    splitting: true,
    format: 'esm',
    target: 'es2022',
    platform: 'browser',
    logLevel: 'silent',
    plugins: [...(options.plugins ?? [])],
  });
  return new Map(result.outputFiles.map((file) => [file.path.slice('/out'.length), file.contents]));
}

function nameOf(entry: string): string {
  return entry.replace(/^.*\//, '').replace(/\.[jt]s$/, '');
}
