import { type SystemCalls, systemCalls } from '../../../base/host/nodejs/system-calls.ts';

/**
 * A stand-in for the files of Windows, over a folder of this machine that plays drive C. Its rules:
 *
 * - A path starts with the drive, and both slashes separate. Names lack `<>:"|?*` and ignore case.
 * - A folder cannot be flushed.
 * - An open file cannot be renamed or replaced. A folder with an open file cannot be renamed or removed.
 *
 * Windows itself keeps the case of a name, and lets Node rename a file that only Node has open.
 */
export function windowsStandIn(drive: string): SystemCalls {
  const opened = new Map<number, string>();
  const real = (path: string) => {
    if (!/^C:([\\/][^<>:"|?*]*)?$/i.test(path)) throw refusal('ENOENT', path);
    return drive + path.slice(2).replaceAll('\\', '/').toLowerCase();
  };
  const isOpen = (path: string) => [...opened.values()].includes(real(path));
  const hasOpen = (path: string) =>
    [...opened.values()].some((each) => each.startsWith(`${real(path)}/`));
  return {
    isWindows: true,
    open(path, flags) {
      const descriptor = systemCalls.open(real(path), flags);
      opened.set(descriptor, real(path));
      return descriptor;
    },
    close(descriptor) {
      opened.delete(descriptor);
      systemCalls.close(descriptor);
    },
    rename(from, to) {
      if (isOpen(from) || hasOpen(from) || isOpen(to)) throw refusal('EPERM', from);
      systemCalls.rename(real(from), real(to));
    },
    stat: (path) => systemCalls.stat(real(path)),
    list: (path) => systemCalls.list(real(path)),
    makeDirectory: (path) => systemCalls.makeDirectory(real(path)),
    remove: (path) =>
      hasOpen(path) ? Promise.reject(refusal('ENOTEMPTY', path)) : systemCalls.remove(real(path)),
    flushDirectory: (path) => Promise.reject(refusal('EPERM', path)),
  };
}

function refusal(code: string, path: string): Error {
  return Object.assign(new Error(`${code}: ${path}`), { code });
}
