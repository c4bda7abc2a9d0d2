import type { Program } from '../../base/program.ts';
import type { EfakHost } from './efak-host.ts';

/** EFAK's programs by the names of their scripts, loaded on demand. */
export function efakPrograms(host: EfakHost): Readonly<Record<string, () => Promise<Program>>> {
  return {
    'ke.sh': async () => (await import('./ke.ts')).keScript(host),
    'ke-server.sh': async () => (await import('./ke-server.ts')).keServer(host),
  };
}
