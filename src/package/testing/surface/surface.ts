import { readFileSync, writeFileSync } from 'node:fs';
import { projectRoot } from '../../../testing/project-root.ts';
import { Checkout } from './checkout.ts';
import { shell, tools } from './commands.ts';
import { labKeys, lessons, texts } from './course.ts';
import { routes, settings } from './servers.ts';
import { signatures } from './signatures.ts';

type Reader = (checkout: Checkout) => Iterable<string> | AsyncIterable<string>;

/** The parts of the public surface. Each has a file in `promised/`. */
export const parts: Readonly<Record<string, Reader>> = {
  signatures,
  shell,
  tools,
  routes,
  settings,
  lessons,
  'lab-yaml': labKeys,
  texts,
};

const fileOf = (part: string) => new URL(`promised/${part}.txt`, import.meta.url);

export function promised(part: string): string[] {
  return readFileSync(fileOf(part), 'utf8').match(/.+/g) ?? [];
}

export async function offered(part: string, root: string = projectRoot): Promise<Set<string>> {
  const entries = new Set<string>();
  for await (const entry of parts[part]?.(new Checkout(root)) ?? []) entries.add(entry);
  return entries;
}

/** Adds the new entries to a list and returns them. Never removes one. */
export async function addNewEntries(part: string): Promise<string[]> {
  const before = new Set(promised(part));
  const added = [...(await offered(part))].filter((entry) => !before.has(entry));
  writeFileSync(fileOf(part), `${[...before, ...added].sort().join('\n')}\n`);
  return added;
}
