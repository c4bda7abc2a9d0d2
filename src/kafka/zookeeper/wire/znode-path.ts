/** Returns why a path is not valid, or undefined (`PathUtils.validatePath`). */
export function pathProblem(path: string): string | undefined {
  if (path === '') return 'Path length must be > 0';
  if (!path.startsWith('/')) return 'Path must start with / character';
  if (path === '/') return undefined;
  if (path.endsWith('/')) return 'Path must not end with / character';
  for (const [reason, pattern] of mistakes) {
    const at = path.search(pattern);
    if (at !== -1) return `Invalid path string "${path}" caused by ${reason} @${at}`;
  }
  return undefined;
}

const mistakes = Object.entries({
  'empty node name specified': /(?<=\/)\//,
  'relative paths not allowed': /(?<=\/\.?)\.(?=\/|$)/,
  'invalid character': /[^ -~\u00a0-\ud7ff\uf900-\uffef]/,
});

/** Returns `/` for the root itself. */
export function parentOf(path: string): string {
  return path.slice(0, Math.max(0, path.lastIndexOf('/'))) || '/';
}

/** Returns whether `path` is `root` or a znode below it. */
export function isWithin(path: string, root: string): boolean {
  return path === root || root === '/' || path.startsWith(`${root}/`);
}
