import { isComplete } from '../../../../course/model/perf/compare-runs.ts';
import { commandLine } from '../../../../course/model/perf/run-recording.ts';
import type { Sandbox } from '../../../../lab/runtime/provider.ts';
import { fill } from '../../../../ui/translate.ts';
import { execIn } from '../../exec.ts';
import { liveRuns } from '../../run-recorder.ts';
import { text } from './format.ts';
import type { ListedRun } from './run-list.ts';

const timeoutMs = 600_000;

/** Runs a test again where it ran. The recorder lists it like any other. Returns why it did not work, if so. */
export async function repeatRun(
  sandbox: Sandbox,
  run: ListedRun | undefined,
): Promise<string | undefined> {
  if (0 < liveRuns.value.length) return text.needsQuiet;
  // A test that the learner had to interrupt would not end here.
  if (run?.process === undefined || !isComplete(run)) return text.needsFinishedRun;
  const { machine, cwd, command } = run.process;
  const { exitCode, stderr } = await execIn(sandbox, commandLine(command), {
    machine,
    cwd,
    timeoutMs,
  });
  return exitCode === 0 ? undefined : fill(text.repeatFailed, { reason: stderr.split('\n')[0] });
}
