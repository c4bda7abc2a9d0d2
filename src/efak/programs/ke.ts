import type { ExitCode, Program, ProgramContext } from '../../base/program.ts';
import { ProcessError } from '../../base/program.ts';
import { sleep } from '../../base/scheduler.ts';
import type { EfakHost } from './efak-host.ts';
import { KeConsole } from './ke-console.ts';
import { findKeHome, type KeHome, readTextIfThere } from './ke-home.ts';
import { runningPid } from './running-pid.ts';
import { startServer } from './start-server.ts';

const usage = 'Usage: ke.sh {start|stop|restart|status|stats|find|gc|jdk|version|sdate|cluster}';
const stopPatienceMs = 10_000;

type Command = (ctx: ProgramContext, out: KeConsole, home: KeHome) => Promise<ExitCode>;

const commands: Readonly<Record<string, Command>> = {
  start: startServer,
  stop,
  restart,
  status,
  stats,
  version,
  sdate,
  find: (_, out) => noMeaning(out, 'find looks for a class in jar files, and there are none'),
  gc: (_, out) => noMeaning(out, 'gc watches the memory of a Java process, and there is none'),
  jdk: (_, out) => noMeaning(out, 'jdk checks the encoding of a Java process, and there is none'),
  cluster: (_, out) =>
    noMeaning(out, 'cluster starts worknodes over ssh; one EFAK does the work here'),
};

/** `ke.sh`: starts, stops and checks EFAK's server. The output is that of EFAK 3.0.2. */
export function keScript(host: EfakHost): Program {
  return { name: 'ke.sh', run: (ctx) => run(ctx, new KeConsole(ctx, host)) };
}

async function run(ctx: ProgramContext, out: KeConsole): Promise<ExitCode> {
  const command = commands[ctx.args[0] ?? ''];
  if (command === undefined) {
    await out.line(usage);
    return 1;
  }
  if (ctx.args[0] === 'start') {
    await out.stamped('INFO:  Starting  EFAK( Eagle For Apache Kafka ) environment check ...');
  }
  const home = await findKeHome(ctx);
  const missing = home === undefined ? 'KE_HOME' : 'JAVA_HOME';
  if (home === undefined || !ctx.env['JAVA_HOME']) {
    await out.stamped(`Error: The ${missing} environment variable is not defined correctly.`);
    await out.stamped('Error: This environment variable is needed to run this program.');
    return 1;
  }
  return command(ctx, out, home);
}

async function stop(ctx: ProgramContext, out: KeConsole, home: KeHome): Promise<ExitCode> {
  const pid = await runningPid(ctx, home);
  if (pid === undefined) return 0;
  try {
    await ctx.processes.kill(pid, 'SIGTERM');
    const { clock, scheduler } = ctx;
    const untilMs = clock.monotonicMs() + stopPatienceMs;
    while ((await runningPid(ctx, home)) !== undefined) {
      if (untilMs < clock.monotonicMs()) await ctx.processes.kill(pid, 'SIGKILL');
      await sleep(scheduler, 50);
    }
  } catch (error) {
    // The process has ended in the meantime.
    if (!(error instanceof ProcessError)) throw error;
  }
  await ctx.files.remove(home.pidPath);
  await out.stamped(`INFO: EFAK-${ctx.hostname} Stop Success.`);
  return 0;
}

async function restart(ctx: ProgramContext, out: KeConsole, home: KeHome): Promise<ExitCode> {
  await out.stamped('INFO : EFAK is stoping ... ');
  await stop(ctx, out, home);
  await out.stamped('INFO : EFAK is starting ...');
  return startServer(ctx, out, home);
}

async function status(ctx: ProgramContext, out: KeConsole, home: KeHome): Promise<ExitCode> {
  const pid = await runningPid(ctx, home);
  const known = (await readTextIfThere(ctx, home.pidPath))?.trim() ?? '';
  const words = pid === undefined ? `has stopped, [${known}] .` : `is running, [${pid}] .`;
  await out.stamped(`INFO : EFAK-${ctx.hostname} ${words}`);
  return 0;
}

async function version(ctx: ProgramContext, out: KeConsole, home: KeHome): Promise<ExitCode> {
  if ((await runningPid(ctx, home)) === undefined) {
    await out.stamped('ERROR: EFAK has stopped.');
    return 0;
  }
  await out.banner();
  return 0;
}

async function sdate(ctx: ProgramContext, out: KeConsole, home: KeHome): Promise<ExitCode> {
  const pid = await runningPid(ctx, home);
  const process = (await ctx.processes.list()).find((each) => each.pid === pid);
  if (process === undefined) return status(ctx, out, home);
  await out.stamped(`INFO : EFAK Process[${pid}] Runtime.`);
  await out.line(`${pid} ${new Date(process.startedAtMs).toString().slice(0, 24)}`);
  return 0;
}

async function stats(ctx: ProgramContext, out: KeConsole, home: KeHome): Promise<ExitCode> {
  const pid = await runningPid(ctx, home);
  if (pid === undefined) return status(ctx, out, home);
  const state = await out.startupState(home);
  await out.line('===================== TCP Connections Count  ==========================');
  // Simplified: counts only connections to the web page. EFAK counts all of the machine with
  // netstat.
  await out.line(`${state?.connections ?? 0} ESTABLISHED`);
  await out.line('===================== End  ==========================');
  return 0;
}

async function noMeaning(out: KeConsole, reason: string): Promise<ExitCode> {
  await out.stamped(`INFO : this command does nothing here: ${reason}.`);
  return 0;
}
