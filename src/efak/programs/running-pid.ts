import type { ProgramContext } from '../../base/program.ts';
import { type KeHome, readTextIfThere, serverName } from './ke-home.ts';

/** Returns the server's process id from `bin/ke.pid`. Undefined if it does not run. */
export async function runningPid(ctx: ProgramContext, home: KeHome): Promise<number | undefined> {
  const pid = Number((await readTextIfThere(ctx, home.pidPath)) ?? Number.NaN);
  const processes = await ctx.processes.list();
  // After a restart of the machine, another process may have this id.
  const isServer = processes.some(
    (each) => each.pid === pid && each.command.some((word) => word.endsWith(serverName)),
  );
  return isServer ? pid : undefined;
}
