import type { ApiCall, Route } from './routes.ts';

/**
 * The page is public because it contains no data. It shows the login form until there is a session.
 */
export const pageRoutes: readonly Route[] = [
  { method: 'GET', path: '/app.js', access: 'public', handle: script },
  { method: 'GET', path: '/style.css', access: 'public', handle: style },
];

function script({ services }: ApiCall): Response {
  return asset(services.assets.script, 'text/javascript; charset=utf-8');
}

function style({ services }: ApiCall): Response {
  return asset(services.assets.style, 'text/css; charset=utf-8');
}

function asset(content: Uint8Array<ArrayBuffer>, type: string): Response {
  return new Response(content, { headers: { 'content-type': type, 'cache-control': 'no-cache' } });
}

/** Every view has its own URL. All of them return the same page. */
export function page({ request, services }: Pick<ApiCall, 'request' | 'services'>): Response {
  const wished = /\b(zh|en)\b/.exec(request.headers.get('accept-language') ?? '')?.[1];
  const language = services.language ?? wished ?? 'en';
  const html = `<!doctype html>
<html lang="${language === 'zh' ? 'zh-CN' : 'en'}">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>EFAK</title>
<link rel="icon" href="data:,">
<link rel="stylesheet" href="/style.css">
<script type="module" src="/app.js"></script>
</head>
<body><div id="app"></div><noscript>EFAK needs JavaScript.</noscript></body>
</html>
`;
  return new Response(html, { headers: { 'content-type': 'text/html; charset=utf-8' } });
}
