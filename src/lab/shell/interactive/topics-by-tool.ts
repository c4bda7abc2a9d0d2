import { sleep } from '../../../base/scheduler.ts';
import { emptySource, nullSink } from '../pipe.ts';
import type { ShellHost } from '../shell-host.ts';
import { OutputCollector } from '../streams.ts';

/** Without a broker the tool would go on asking for a minute. */
const deadlineMs = 2_000;

/** Returns the topics that `kafka-topics.sh --list` prints; none when no cluster answers. */
export async function topicsByTool(host: ShellHost): Promise<readonly string[]> {
  const tool = `${host.environment['KAFKA_HOME'] ?? ''}/bin/kafka-topics.sh`;
  const stdout = new OutputCollector(1_000_000);
  const variables = Object.entries(host.environment).flatMap(([name, value]) =>
    value === undefined ? [] : [[name, value] as const],
  );
  const child = await host.spawn({
    path: tool,
    argv: [tool, '--list', '--bootstrap-server', `${host.hostname}:9092`],
    env: Object.fromEntries(variables),
    cwd: '/',
    stdin: emptySource,
    stdout,
    stderr: nullSink,
  });
  const stop = new AbortController();
  const late = sleep(host.scheduler, deadlineMs, stop.signal).then(() => child.signal('SIGKILL'));
  const status = await child.exit;
  stop.abort();
  await late;
  return status === 0 ? stdout.text.split('\n').filter(Boolean) : [];
}
