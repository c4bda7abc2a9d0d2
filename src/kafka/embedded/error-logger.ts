import { formatLogTime } from '../../base/log-time.ts';
import type { Logger } from '../../base/logger.ts';
import type { ProgramContext } from '../../base/program.ts';
import { traceOf } from '../tools/server-log.ts';
import { ToolOutput } from '../tools/tool.ts';

/** Prints errors to standard error and drops the lower levels. Several servers share the process, so each has a name. */
export function errorLogger(ctx: ProgramContext, name: string): Logger {
  const output = new ToolOutput(ctx);
  return {
    log(level, source, message, error) {
      if (level !== 'ERROR' && level !== 'FATAL') return;
      const time = formatLogTime(ctx.clock.nowMs());
      const trace = error instanceof Error ? `\n${traceOf(error)}` : '';
      output.err(`[${time}] ${level} [${name}] ${message} (${source})${trace}`);
    },
  };
}
