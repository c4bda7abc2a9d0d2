import { register } from 'node:module';

/** Supports `node --import brokerlab/typescript FILE.ts`. Node before 22.18 cannot run TypeScript itself. */
const hooks = new URL('typescript-hooks.mjs', import.meta.url);
if (!process.features.typescript) register(hooks);
