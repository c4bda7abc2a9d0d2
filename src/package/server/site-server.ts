// The static server for `npm start`, the tests and the benchmark.
import { existsSync, readFileSync } from 'node:fs';
import {
  createServer,
  type IncomingMessage,
  type RequestListener,
  type Server,
  type ServerResponse,
} from 'node:http';
import { createServer as createTlsServer } from 'node:https';
import { join } from 'node:path';
import compression from '@polka/compression';
import sirv from 'sirv';
import { matchLanguage } from '../../ui/translate.ts';
import { type BuiltSite, readBuiltSite } from './built-site.ts';
import type { Certificate } from './certificate.ts';
import { type RuntimeSetting, runtimeScript } from './runtime-setting.ts';
import { classPolicyOf, setCommonHeaders } from './site-headers.ts';

export interface SiteServerOptions {
  readonly site?: BuiltSite;
  readonly certificate?: Certificate | undefined;
  /** Every client can read its key, as it could in a build. */
  readonly runtime?: RuntimeSetting | undefined;
  readonly classServers?: (() => readonly string[]) | undefined;
}

/**
 * Creates an HTTP server for a built site that does not listen yet. It serves the files to every client.
 * `/` is the start page and `/class` leads to the page on which learners join, in the browser's language. With a key and a
 * certificate, it speaks https. With `classServers`, which returns the addresses of the servers that
 * share a class, all pages get the strict policy of a class, and `/class-server.json` tells every client that there is one.
 */
export function createSiteServer({
  site = readBuiltSite(),
  certificate,
  classServers,
  runtime = {},
}: SiteServerOptions = {}): Server {
  const setHeaders = (response: ServerResponse, path: string) => {
    setCommonHeaders(response, path);
    if (classServers === undefined) return;
    response.setHeader('content-security-policy', classPolicyOf(path, classServers()));
  };
  const files = sirv(site.folder, { etag: true, gzip: true, setHeaders });
  const firstScript =
    Object.keys(runtime).length > 0 &&
    runtimeScript(runtime) + readFileSync(join(site.folder, 'appearance.js'), 'utf8');
  const send: typeof files = (request, response, next) => {
    if (firstScript && request.url === '/appearance.js') {
      setHeaders(response, request.url);
      return void response.writeHead(200, { 'content-type': 'text/javascript' }).end(firstScript);
    }
    if (classServers === undefined || request.url !== '/class-server.json')
      return files(request, response, next);
    if (server.listenerCount('upgrade') > 1) response.setHeader('classroom', 'open');
    response.writeHead(200, { 'content-type': 'application/json' }).end('true');
  };
  // The package leaves out the build's compressed copies, which would add 6 MB to it.
  const compress = existsSync(join(site.folder, 'index.html.gz')) ? undefined : compression();
  const languages = site.lessons.map(({ lang }) => lang);
  // A proxy may have removed the base already.
  const removeBase = (request: IncomingMessage) => {
    if (`${request.url}/`.startsWith(`${site.base}/`))
      request.url = request.url?.slice(site.base.length) || '/';
  };
  const serve: RequestListener = (request, response) => {
    removeBase(request);
    if (request.method !== 'GET' && request.method !== 'HEAD') {
      response.writeHead(405, { allow: 'GET, HEAD' }).end('This server only serves files.\n');
      return;
    }
    const lang =
      matchLanguage(`${request.headers['accept-language']},en`, languages) ?? languages[0];
    // Not a redirect: a service worker could not show that offline, and the page knows a remembered choice.
    if (request.url === '/' && lang !== undefined && !site.hasOwnHome) {
      request.url = `/${lang}/`;
      response.setHeader('vary', 'accept-language, accept-encoding');
    }
    if (request.url === '/class')
      return void response.writeHead(302, { location: `${site.base}/${lang}/class/` }).end();
    guardFileStream(request, response);
    if (request.headers.range === undefined) compress?.(request, response);
    // sirv sets no headers on a 304. A page cached before the class began would keep its weaker policy.
    if (request.headers['if-none-match'] !== undefined)
      setHeaders(response, request.url?.split('?')[0] ?? '/');
    send(request, response, () => {
      setHeaders(response, '/404.html');
      sendNotFound(site, request, response);
    });
  };
  const server: Server =
    certificate === undefined ? createServer(serve) : createTlsServer(certificate, serve);
  if (classServers === undefined) return server;
  return server.on('upgrade', (request: IncomingMessage, socket) => {
    removeBase(request);
    // The class adds its own listener when it has opened. Without a response, a browser would wait for minutes.
    if (server.listenerCount('upgrade') > 1) return;
    socket.on('error', () => socket.destroy());
    socket.end(
      'HTTP/1.1 503 Service Unavailable\r\nconnection: close\r\ncontent-length: 0\r\n\r\n',
    );
  });
}

/** sirv would end the process on a range that runs backwards, or on a file that a rebuild has removed. */
function guardFileStream({ headers }: IncomingMessage, response: ServerResponse): void {
  const [, first, last] = /^bytes=(\d+)-(\d*)$/.exec(headers.range ?? '') ?? [];
  if (first === undefined || (last !== '' && Number(last) < Number(first))) delete headers.range;
  response.once('pipe', (file) => file.once('error', () => response.destroy()));
}

/** A browser gets the course's own page, which leads back to the lessons. */
function sendNotFound(
  { folder }: BuiltSite,
  request: IncomingMessage,
  response: ServerResponse,
): void {
  const page = join(folder, '404.html');
  const hasPage = request.headers.accept?.includes('text/html') && existsSync(page);
  response.removeHeader('cache-control');
  response.writeHead(404, { 'content-type': `text/${hasPage ? 'html' : 'plain'}; charset=utf-8` });
  response.end(hasPage ? readFileSync(page) : 'Not found.\n');
}
