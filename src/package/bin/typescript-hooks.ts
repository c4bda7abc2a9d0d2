import { readFile } from 'node:fs/promises';
import type { LoadHook } from 'node:module';
import { fileURLToPath } from 'node:url';
import { transform } from 'sucrase';

/** Removes the types from a TypeScript module before Node runs it. Line numbers do not change. */
export const load: LoadHook = async (url, context, nextLoad) => {
  if (!url.startsWith('file:') || !url.endsWith('.ts')) return await nextLoad(url, context);
  const text = await readFile(fileURLToPath(url), 'utf8');
  const source = transform(text, { transforms: ['typescript'], disableESTransforms: true }).code;
  return { format: 'module', source, shortCircuit: true };
};
