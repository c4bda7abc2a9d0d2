import type { ByteSink } from '../../../base/program.ts';
import { ShellSource } from './open-file.ts';
import type { Task } from './task.ts';

/** The same source. Reads wait while the task is stopped, and reject with KilledBySignal when a signal has ended it. */
export function guardSource(inner: ShellSource, task: Task): ShellSource {
  const guarded = new ShellSource({
    isTerminal: inner.isTerminal,
    async read() {
      await task.checkpoint();
      return await task.race(inner.readUnless(() => task.abortSignal.aborted));
    },
  });
  return guarded.returningTo(inner);
}

/** The same sink, guarded in the same way. */
export function guardSink(
  inner: ByteSink,
  task: Task,
  onError?: (error: unknown) => never,
): ByteSink {
  return {
    isTerminal: inner.isTerminal,
    get isBroken() {
      return inner.isBroken === true;
    },
    async write(data) {
      if (task.isCheckpointDue) await task.checkpoint();
      await task.race(inner.write(data)).catch(onError);
    },
  };
}
