import path from 'path-browserify';

/** `node:path`, the POSIX kind. Relative paths count from `process.cwd()`, which learners' programs have. */
export const nodePath = { ...path, toNamespacedPath: (name: string) => name };
