import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { writeFileAtomically } from '../../base/file-system.ts';
import type { Program } from '../../base/program.ts';
import { kafkaServerStart } from './kafka-server-start.ts';
import { programs } from './programs.ts';
import {
  adminProperties,
  cells,
  play,
  type Stage,
  settingsOf,
} from './testing/listener-mistakes.ts';
import { ToolMachine } from './testing/tool-run.ts';

// Recorded by `scripts/recordings/record-listener-mistakes.ts`.
const recording = readFileSync(
  new URL('testdata/listener-mistakes-3.8.0.txt', import.meta.url),
  'utf8',
);

/** Returns a virtual worker1 on which ZooKeeper runs. `hostname` is the name that its brokers take for their own. */
async function openStage(hostname = 'worker1'): Promise<Stage> {
  const machine = new ToolMachine();
  const write = (path: string, text: string) =>
    writeFileAtomically(machine.files, path, new TextEncoder().encode(text));
  const runTool = async (name: string, args: readonly string[], stdin = '') =>
    machine.run(await programs[name](), args, { stdin, host: 'worker1', seed: ++count });
  let count = 0;
  /** Resolves when the server has logged this, or has exited. */
  const startServer = async (server: Program, file: string, started: RegExp) => {
    const state = { log: '', exitCode: undefined, stop: () => {} };
    const { promise, resolve } = Promise.withResolvers<void>();
    const write = async (text) => {
      state.log += text;
      if (started.test(state.log)) resolve();
    };
    const ended = server.run({
      ...machine.context([file], { host: 'worker1', seed: ++count }),
      hostname,
      stdout: { isTerminal: false, write },
      onSignal(_signal, handler) {
        state.stop = handler;
        return { dispose() {} };
      },
    });
    const exitCode = await machine.scheduler.runUntil(Promise.race([promise, ended]), 600_000);
    const stop = async () => {
      state.stop();
      await machine.scheduler.runUntil(ended, 600_000);
    };
    return { exitCode, log: state.log, stop };
  };
  await write('/admin.properties', adminProperties);
  await write('/zookeeper.properties', 'dataDir=/zookeeper\nclientPort=2181');
  await startServer(
    await programs['zookeeper-server-start.sh'](),
    '/zookeeper.properties',
    /Serving clients/,
  );
  return {
    runTool,
    async startBroker(settings) {
      const lines = Object.entries({ ...settings, 'log.dirs': `/log${count}` }).map((entry) =>
        entry.join('='),
      );
      await write('/server.properties', lines.join('\n'));
      if ('process.roles' in settings)
        await runTool('kafka-storage.sh', [
          'format',
          '-t',
          'Xk3vQ9mTRz6pYw1sLb0aBg',
          '-c',
          '/server.properties',
        ]);
      return await startServer(
        kafkaServerStart,
        '/server.properties',
        /\] (Kafka Server )?started/,
      );
    },
  };
}

/** Removes the known differences. */
function comparable(section: string): string {
  // There Kafka's controller cannot reach its own broker, which then knows no brokers. Our clients name the address.
  const isUnnamed = /^# ZooKeeper: .* (port|host) is advertised/.test(section);
  return (
    (isUnnamed ? section.replace(/^(WARN |java\.net\.UnknownHost).*\n/gm, '') : section)
      // Java adds the address that it has looked up, and says more about a lookup or a bootstrap server that fails.
      .replaceAll('/127.0.0.1', '')
      .replace(/^(.* in hosts file|WARN Bootstrap broker ).*\n/gm, '')
      // Our producer and consumer keep asking the bootstrap server for metadata, so they fail one step later.
      .replaceAll('2147483646', '1')
      .replace(/Topic orders not present in metadata .*|Expiring 1 record.*/g, '…')
  );
}

test.each(cells)('$title', async (cell) => {
  const recorded = recording
    .split(/\n(?=# )/)
    .find((section) => section.startsWith(`# ${cell.title}\n`));
  expect(comparable(await play(await openStage(), cell))).toBe(comparable(recorded));
});

test.each(cells.filter(({ listener }) => listener === ':9092'))(
  '$title advertises the machine, or localhost if its name does not resolve',
  async (cell) => {
    for (const [hostname, advertised] of [
      ['worker1', 'worker1'],
      ['laptop', 'localhost'],
    ]) {
      const stage = await openStage(hostname);
      const { log } = await stage.startBroker(settingsOf(cell, 1, cell.listener));
      expect(log.includes('does not resolve')).toBe(hostname === 'laptop');
      const { stdout } = await stage.runTool(
        'kafka-broker-api-versions.sh',
        ['--bootstrap-server', 'localhost:9092'],
        '',
      );
      expect(stdout).toMatch(new RegExp(`^${advertised}:9092 `));
    }
  },
);
