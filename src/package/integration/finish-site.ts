import { cpSync, existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { packageRoot } from '../server/package-root.ts';
import { isolationHeaders } from '../server/site-headers.ts';
import { copyBuiltWorkers } from './built-workers.ts';
import type { CourseProject } from './course-project.ts';

/** Adds to Astro's output what the lab and static hosts need. A project's own files of the same names stay. */
export function finishSite(dist: string, project: CourseProject): void {
  const { base, usesPackage } = project;
  if (usesPackage) copyBuiltWorkers(dist, project.cache);
  cpSync(join(packageRoot, 'public'), dist, { recursive: true, force: false });
  cpSync(join(packageRoot, 'NOTICE'), join(dist, 'NOTICE'), { force: false });
  const paths = readdirSync(dist, { recursive: true, encoding: 'utf8' })
    .map((path) => path.replaceAll('\\', '/'))
    .sort();
  writeFileSync(
    join(dist, 'prefetch.json'),
    JSON.stringify(offlinePaths(paths, project).map((path) => base + path)),
  );
  if (!existsSync(join(dist, '_headers')))
    writeFileSync(join(dist, '_headers'), headersFile(project));
  // Without this file, GitHub Pages leaves out `_astro/`.
  writeFileSync(join(dist, '.nojekyll'), '');
  // The server sends these copies to browsers that accept them. That helps when a whole class shares one Wi-Fi.
  for (const path of paths.filter((each) => /\.(html|js|css|json|svg|wasm)$/.test(each))) {
    if (existsSync(join(dist, `${path}.gz`))) continue;
    const content = readFileSync(join(dist, path));
    if (1024 < content.length) writeFileSync(join(dist, `${path}.gz`), gzipSync(content));
  }
}

/** Lists what the lab needs without a network. A WebContainer needs the network anyway. */
function offlinePaths(
  paths: readonly string[],
  { isGuest, course }: CourseProject,
): readonly string[] {
  const assets = paths.filter(
    (path) => /^_astro\/(?!container-files)/.test(path) && !/\.(woff|gz)$/.test(path),
  );
  const pages = paths
    .filter((path) => path.endsWith('index.html'))
    .filter((path) => !isGuest || course.languages.some((lang) => path.startsWith(`${lang}/`)))
    .map((path) => path.slice(0, -'index.html'.length));
  const indexes = paths.filter((path) => path.endsWith('/search.json'));
  const shared = ['appearance.js', 'icon.svg', 'preview.html', 'workers.html'];
  return [...assets, ...shared, ...indexes, ...pages];
}

/** In the format of Netlify and Cloudflare Pages. */
function headersFile({ base, isIsolated }: CourseProject): string {
  const isolation = Object.entries(isolationHeaders).map(
    ([name, value]) => `  ${name}: ${value}\n`,
  );
  const pages = isIsolated ? `${base}*\n${isolation.join('')}` : '';
  return `${pages}${base}_astro/*\n  cache-control: public, max-age=31536000, immutable\n  access-control-allow-origin: *\n`;
}
