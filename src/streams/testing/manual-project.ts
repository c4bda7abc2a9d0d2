import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { onTestFinished } from 'vitest';
import { projectRoot } from '../../testing/project-root.ts';

/** Returns a folder with the files of docs/STREAMS.md and their packages. It lasts for the current test. */
export function manualProject(): string {
  const project = mkdtempSync(join(tmpdir(), 'streams-manual-'));
  onTestFinished(() => rmSync(project, { recursive: true }));
  // A stand-in for the package, with the same entry points. package.install.test.ts tests the tarball.
  const standIn = join(project, 'node_modules', 'brokerlab');
  mkdirSync(standIn, { recursive: true });
  writeFileSync(join(standIn, 'package.json'), JSON.stringify({ exports: { './*': './*.mjs' } }));
  for (const [name, entry] of Object.entries({ kafka: 'start-kafka.ts', streams: 'streams.ts' })) {
    const url = pathToFileURL(join(projectRoot, 'src/package/bin', entry));
    writeFileSync(join(standIn, `${name}.mjs`), `export * from ${JSON.stringify(url)};`);
  }
  for (const name of ['kafkajs', '@kafkajs']) {
    const place = join('node_modules', name);
    symlinkSync(join(projectRoot, place), join(project, place), 'junction');
  }
  const manual = readFileSync(join(projectRoot, 'docs', 'STREAMS.md'), 'utf8');
  for (const [, name, code] of manual.matchAll(/```js\s+\/\/ (\S+)(.*?)```/gs))
    writeFileSync(join(project, name!), code!);
  return project;
}
