import { once } from 'node:events';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { freePort } from '../../base/host/nodejs/free-port.ts';
import { nodeProgramContext } from '../../base/host/nodejs/run-program.ts';
import { resolvePath } from '../../base/paths.ts';
import { lockFile } from '../../efak/programs/lock-file.ts';
import { Arguments } from './command.ts';
import { efak, warnIfUnreachable } from './efak.ts';

const ctx = nodeProgramContext([]);

test.for(['db/ke.db', 'conf/system-config.properties'])(
  'efak writes no settings while another EFAK has %s',
  async (file) => {
    const home = mkdtempSync(join(tmpdir(), 'efak-'));
    const lock = await lockFile(ctx, resolvePath(ctx.cwd, join(home, file)));
    onTestFinished(() => lock.release().then(() => rmSync(home, { recursive: true })));
    const port = await freePort();
    const words = [`--bootstrap-server=127.0.0.1:${port}`, `--port=${port}`, `--dir=${home}`];
    await expect(efak.run(new Arguments(words, efak))).rejects.toThrow(
      `Another EFAK (process ${process.pid}) uses`,
    );
    expect(existsSync(join(home, 'conf/system-config.properties'))).toBe(false);
  },
);

test('--set cannot add a second line to the settings', async () => {
  const home = mkdtempSync(join(tmpdir(), 'efak-'));
  onTestFinished(() => rmSync(home, { recursive: true }));
  const port = await freePort();
  const words = [
    `--bootstrap-server=127.0.0.1:${port}`,
    `--port=${port}`,
    `--dir=${home}`,
    '--set=a=1\nb=2',
  ];
  await expect(efak.run(new Arguments(words, efak))).rejects.toThrow('--set must be like');
});

test('efak warns only if no bootstrap server listens', async () => {
  const write = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  onTestFinished(() => write.mockRestore());
  const [open, closed] = [await freePort(), await freePort()];
  const server = createServer((socket) => socket.destroy()).listen(open, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  await warnIfUnreachable(ctx, `127.0.0.1:${closed}, 127.0.0.1:${open}`);
  expect(write).not.toHaveBeenCalled();
  await warnIfUnreachable(ctx, `127.0.0.1:${closed}`);
  expect(write.mock.calls[0]?.[0]).toContain(`no broker responds at 127.0.0.1:${closed}`);
});

test('efak checks the port that --set chooses', async () => {
  const [free, taken] = [await freePort(), await freePort()];
  const server = createServer().listen(taken, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const words = [
    `--bootstrap-server=127.0.0.1:${free}`,
    `--port=${free}`,
    `--set=efak.webui.port=${taken}`,
    '--command-config=missing.properties',
  ];
  await expect(efak.run(new Arguments(words, efak))).rejects.toThrow(`${taken}`);
});
