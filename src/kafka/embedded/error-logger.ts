import { formatLogTime } from '../../base/log-time.ts';
import type { Logger } from '../../base/logger.ts';
import type { ProgramContext } from '../../base/program.ts';
import { traceOf } from '../tools/server-log.ts';
import { ToolOutput } from '../tools/tool.ts';

/**
 * Prints errors to standard error, and the warnings of `warningSource`. Several servers share the process, so each has a
 * name.
 */
export function errorLogger(ctx: ProgramContext, name: string, warningSource?: string): Logger {
  const output = new ToolOutput(ctx);
  return {
    log(level, source, message, error) {
      const isWanted = level === 'WARN' && source === warningSource;
      if (level !== 'ERROR' && level !== 'FATAL' && !isWanted) return;
      const time = formatLogTime(ctx.clock.nowMs());
      const trace = error instanceof Error ? `\n${traceOf(error)}` : '';
      output.err(`[${time}] ${level} [${name}] ${message} (${source})${trace}`);
    },
  };
}
