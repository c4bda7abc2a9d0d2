import type { Command, CommandOf } from '../language/syntax.ts';
import type { Environment } from './environment.ts';
import { waitInForeground } from './foreground-wait.ts';
import type { OpenFile } from './open-file.ts';
import { openPipe, runSubshell } from './subshell.ts';

/** Runs the stages side by side. The status is that of the last, or with `pipefail` of the last that failed. */
export async function runPipeline(env: Environment, pipeline: CommandOf<'pipeline'>) {
  const { commands, isNegated, isTimed } = pipeline;
  const startedMs = env.host.clock.monotonicMs();
  const status = await runStages(env, commands, isNegated);
  if (isTimed) {
    const elapsedMs = env.host.clock.monotonicMs() - startedMs;
    const real = `${Math.floor(elapsedMs / 60_000)}m${((elapsedMs % 60_000) / 1000).toFixed(3)}s`;
    // Simplified: a tab does not tell the processor time of its workers.
    await env.writeError(`\nreal\t${real}\nuser\t0m0.000s\nsys\t0m0.000s\n`);
  }
  return isNegated ? Number(status === 0) : status;
}

function runStages(env: Environment, commands: readonly Command[], isNegated: boolean) {
  const [only, second] = commands;
  if (only === undefined) return Promise.resolve(0);
  if (second === undefined) {
    // As in bash, `!` protects only from a `set -e` that is on already.
    const depth = Number(isNegated && (env.options.errexit || env.traps.has('ERR')));
    env.conditionDepth += depth;
    return env.session.execute(env, only).finally(() => {
      env.conditionDepth -= depth;
    });
  }
  return waitInForeground(env, env.currentText, async (inner) => {
    let input: OpenFile | undefined;
    const stages = commands.map((command, index) => {
      const pipe = index === commands.length - 1 ? undefined : openPipe();
      if (pipe === undefined && input !== undefined && env.shopt.lastpipe && inner === env)
        return runLastStage(env, command, input);
      const stage = runSubshell(inner, command, [
        [0, input],
        [1, pipe?.output],
      ]);
      input = pipe?.input;
      return stage;
    });
    const statuses = await Promise.all(stages);
    env.pipeStatus = statuses;
    await inner.checkpoint();
    const failed = statuses.findLast((status) => status !== 0);
    return env.options.pipefail ? (failed ?? 0) : (statuses.at(-1) ?? 0);
  });
}

/** With `lastpipe`, the last stage runs in the shell itself. */
async function runLastStage(env: Environment, command: Command, input: OpenFile): Promise<number> {
  const outer = env.files;
  env.files = outer.fork();
  try {
    await env.files.set(0, input);
    return await env.session.execute(env, command);
  } finally {
    await env.files.closeAll();
    env.files = outer;
  }
}

/** `( … )`. */
export async function runParenthesized(env: Environment, body: Command): Promise<number> {
  return await waitInForeground(env, env.currentText, async (inner) => {
    const status = await runSubshell(inner, body);
    await inner.checkpoint();
    return status;
  });
}
