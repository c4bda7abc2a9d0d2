import type { ProgramContext } from '../../../base/program.ts';
import { sleep } from '../../../base/scheduler.ts';
import { ToolError } from '../../shell/commands/support/tool.ts';
import { journalDirectory, journalPath } from './journal.ts';
import { start, stop } from './svc.ts';
import { svcServices } from './svc-units.ts';
import { UnitFile, unitDirectories, unitName } from './unit-file.ts';
import { executorOf, executorPath, readState } from './unit-state.ts';

const pollMs = 50;
/** A service does not see what the caller's shell has exported. */
const inherited = ['HOME', 'HOSTNAME', 'KAFKA_HOME', 'LANG', 'LOGNAME', 'USER'];

/** Starts a service after those that it requires or wants, and waits until it is up. Throws ToolError. */
export async function startUnit(
  ctx: ProgramContext,
  unit: UnitFile,
  visited = new Set<string>(),
): Promise<void> {
  const { name, problem } = unit;
  if (visited.has(name)) return;
  visited.add(name);
  if (unit.svcService !== undefined) return void (await start(ctx, unit.svcService));
  if (problem !== undefined)
    throw new ToolError(`Unit ${name} has a bad unit file setting. ${problem}`);
  const startOther = async (other: string) => {
    if (!other.endsWith('.service')) return;
    const file = await UnitFile.find(ctx.files, other);
    if (file === undefined)
      throw new ToolError(`Failed to start ${name}: Unit ${other} not found.`, 5);
    await startUnit(ctx, file, visited);
  };
  for (const other of unit.words('Requires')) await startOther(other);
  for (const other of unit.words('Wants')) await startOther(other).catch(() => undefined);
  if ((await executorOf(ctx, name)) === undefined) await spawnExecutor(ctx, unit);
  let state = await readState(ctx, unit);
  while (state.sub === 'start' || state.sub === 'stop') {
    await sleep(ctx.scheduler, pollMs);
    state = await readState(ctx, unit);
  }
  if (state.hasStarted) return;
  throw new ToolError(
    `Job for ${name} failed.\nSee "systemctl status ${name}" and "journalctl -xeu ${name}" for details.`,
  );
}

async function spawnExecutor(ctx: ProgramContext, { name, warnings }: UnitFile): Promise<void> {
  for (const warning of warnings) await ctx.stderr.write(`${warning}\n`);
  const env = Object.fromEntries(inherited.map((key) => [key, ctx.env[key]]));
  await ctx.files.makeDirectory(journalDirectory);
  await ctx.processes.spawnDetached({
    command: [executorPath, name],
    env: { ...env, PATH: '/usr/local/bin:/usr/bin:/bin' },
    cwd: '/',
    outputPath: journalPath(name),
  });
}

/** Stops a service after those that require it. Returns the units that were running. */
export async function stopUnit(
  ctx: ProgramContext,
  unit: UnitFile,
  visited = new Set<string>(),
): Promise<readonly UnitFile[]> {
  if (unit.svcService !== undefined) await stop(ctx, unit.svcService, 'SIGTERM');
  const pid = await executorOf(ctx, unit.name);
  if (pid === undefined || visited.has(unit.name)) return [];
  visited.add(unit.name);
  const stopped = [unit];
  for (const other of await allUnits(ctx)) {
    if (other.words('Requires').includes(unit.name))
      stopped.push(...(await stopUnit(ctx, other, visited)));
  }
  // It may have exited by itself in the meantime.
  await ctx.processes.kill(pid, 'SIGTERM').catch(() => undefined);
  while ((await executorOf(ctx, unit.name)) === pid) await sleep(ctx.scheduler, pollMs);
  return stopped;
}

export async function allUnits({ files }: ProgramContext): Promise<readonly UnitFile[]> {
  const entries = await Promise.all(
    unitDirectories.map((each) => files.list(each).catch(() => [])),
  );
  const names = new Set(
    entries
      .flat()
      .map(({ name }) => name)
      .filter((name) => name.endsWith('.service'))
      .concat((await svcServices(files)).map(unitName)),
  );
  const units = await Promise.all([...names].sort().map((name) => UnitFile.find(files, name)));
  return units.filter((unit) => unit !== undefined);
}
