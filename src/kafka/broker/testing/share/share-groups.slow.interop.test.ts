import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { createInterface } from 'node:readline';
import { describe, expect, onTestFinished, test } from 'vitest';
import { localClientPorts } from '../../../../testing/local-node.ts';
import { findApacheKafka4 } from '../../../../testing/processes/apache-kafka.ts';
import {
  apacheKafkaLauncher,
  type BrokerLauncher,
  brokerlab,
  kafkaHome,
} from '../../../../testing/processes/broker-process.ts';
import { ClusterProcesses } from '../../../../testing/processes/cluster-processes.ts';
import { findJavaClient } from '../../../../testing/processes/java-client.ts';
import { projectRoot } from '../../../../testing/project-root.ts';
import { JavaTools } from '../../../tools/testing/java-tools.ts';
import {
  formatCommand,
  type RecordedCommand,
  readRecordedSession,
} from '../../../tools/testing/recorded-session.ts';
import type { ToolResult } from '../../../tools/testing/tool-run.ts';
import { enableShareGroups, quickShareProperties, withoutStartOffsets } from './share-setup.ts';

// To record the two files again: `-t 'Apache.*(Java|one broker)' -u`.
const outcomesFile = `${projectRoot}/src/kafka/broker/share/testdata/java-outcomes-4.4.0.txt`;
const sessionFile = `${projectRoot}/src/kafka/tools/testdata/share-session-4.4.0.txt`;
const kafka = findApacheKafka4({ fetch: true });
const java = findJavaClient({ fetch: true });
const launchers =
  'reason' in kafka ? [] : [{ ...apacheKafkaLauncher(kafka), name: 'Apache Kafka 4.4.0' }];

async function start(launcher: BrokerLauncher, nodes: number): Promise<ClusterProcesses> {
  const properties = {
    ...quickShareProperties(nodes),
    'offsets.topic.replication.factor': `${nodes}`,
    'transaction.state.log.replication.factor': '1',
    'transaction.state.log.min.isr': '1',
  };
  const cluster = await ClusterProcesses.start({ launcher, nodes, properties });
  onTestFinished(() => cluster.dispose());
  await enableShareGroups(localClientPorts(), cluster.bootstrap);
  return cluster;
}

function runOurs({ name, args, stdin: input }: RecordedCommand): ToolResult {
  const options = { input, encoding: 'utf8', timeout: 60_000 } as const;
  const result = spawnSync(process.execPath, [`${kafkaHome}/bin/${name}`, ...args], options);
  return { ...result, exitCode: result.status ?? 1 };
}

describe.skipIf('reason' in kafka || 'reason' in java).each([...launchers, brokerlab])(
  'share groups of $name',
  (launcher) => {
    test.each([
      ['one broker that is killed and restarted', 1],
      ['three brokers whose leader is killed', 3],
    ])(
      'KafkaShareConsumer has the recorded outcomes on %s',
      { timeout: 300_000 },
      async (_, nodes) => {
        if ('reason' in java) return;
        const cluster = await start(launcher, nodes);
        const program = java.run('ShareOutcomes', [cluster.bootstrap]);
        onTestFinished(() => void program.kill('SIGKILL'));
        program.stderr?.pipe(process.stderr);
        let outcomes = '';
        for await (const line of createInterface({ input: program.stdout! })) {
          const [, victim] = /^kill (\d)/.exec(line) ?? [];
          if (victim === undefined) {
            outcomes += `${line}\n`;
            continue;
          }
          await cluster.node(Number(victim)).kill('SIGKILL');
          if (nodes === 1) await cluster.node(1).restart();
          program.stdin?.write('\n');
        }
        await expect(outcomes).toMatchFileSnapshot(outcomesFile);
      },
    );

    test.each(["Java's", 'our'])('%s tools print the recorded session', async (whose) => {
      const { bootstrap } = await start(launcher, 1);
      const tools = whose === 'our' ? undefined : new JavaTools(tmpdir(), '4.4.0');
      onTestFinished(() => tools?.dispose());
      let session = '';
      for (const command of readRecordedSession(readFileSync(sessionFile, 'utf8'))) {
        const args = command.args.map((word) => word.replace('localhost:9092', bootstrap));
        const result = (await tools?.run({ ...command, args })) ?? runOurs({ ...command, args });
        session += formatCommand(command.line, result);
      }
      // The real port has one digit more, and the table is padded.
      const steady = session
        .replace(`${bootstrap}  (1)`, '$& ')
        .replaceAll(bootstrap, 'localhost:9092');
      await expect(withoutStartOffsets(steady)).toMatchFileSnapshot(sessionFile);
    });
  },
);
