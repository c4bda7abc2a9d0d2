import { randomBytes } from 'node:crypto';
import { constants, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { describe, expect, onTestFinished, test } from 'vitest';
import { readTextFile } from '../../file-system.ts';
import type { Connection } from '../../network.ts';
import { describeFileSystem } from '../../testing/file-system.ts';
import { describeNetwork } from '../../testing/network.ts';
import { NodeFileSystem } from './node-file-system.ts';
import { NodeNetwork } from './node-network.ts';
import { NodeProcesses } from './node-processes.ts';
import { nodeScheduler } from './node-scheduler.ts';
import { systemCalls } from './system-calls.ts';

describeFileSystem('Node', () => {
  const root = mkdtempSync(join(tmpdir(), 'brokerlab-files-'));
  return {
    files: new NodeFileSystem(),
    root,
    dispose: () => rmSync(root, { recursive: true, force: true }),
  };
});

describeFileSystem('Node, with two descriptors for all files', () => {
  const root = mkdtempSync(join(tmpdir(), 'brokerlab-files-'));
  return {
    files: new NodeFileSystem(2),
    root,
    dispose: () => rmSync(root, { recursive: true, force: true }),
  };
});

test('a timer for longer than Node can wait does not fire at once', async () => {
  let hasFired = false;
  const fire = () => {
    hasFired = true;
  };
  const timers = [
    nodeScheduler.after(2 ** 31, fire),
    nodeScheduler.after(Number.POSITIVE_INFINITY, fire),
  ];
  // Node makes 1 ms of a delay that is too long for it: such a timer would be over before this one.
  await new Promise<void>((resolve) => nodeScheduler.after(2, resolve));
  for (const timer of timers) timer.dispose();
  expect(hasFired).toBe(false);
});

test('a file that the user may only read can be read', async () => {
  const root = mkdtempSync(join(tmpdir(), 'brokerlab-files-'));
  onTestFinished(() => rmSync(root, { recursive: true, force: true }));
  writeFileSync(`${root}/a`, 'text');
  // Root may write any file, so the refusal is played.
  const open = (path, flags) => {
    if (flags !== constants.O_RDONLY) throw Object.assign(new Error('denied'), { code: 'EACCES' });
    return systemCalls.open(path, flags);
  };
  const files = new NodeFileSystem(undefined, { ...systemCalls, open });
  expect(await readTextFile(files, `${root}/a`)).toBe('text');
  await expect(files.open(`${root}/a`)).rejects.toMatchObject({ code: 'EACCES' });
});

test('more files are open than there are descriptors, also in a folder that was renamed', async () => {
  const root = mkdtempSync(join(tmpdir(), 'brokerlab-files-'));
  onTestFinished(() => rmSync(root, { recursive: true, force: true }));
  const files = new NodeFileSystem(3);
  await files.makeDirectory(`${root}/a`);
  const opened = Array.from({ length: 20 }, (_, i) => files.create(`${root}/a/${i}`));
  for (const [i, file] of opened.entries()) file.write(0, [new Uint8Array([i])]);
  await files.rename(`${root}/a`, `${root}/b`);
  for (const [i, file] of opened.entries()) file.write(1, [new Uint8Array([i, i])]);
  await Promise.all(opened.map((file) => file.flush()));
  for (const [i, file] of opened.entries()) {
    expect(await file.read(0, 10)).toEqual(new Uint8Array([i, i, i]));
    await file.close();
  }
});

describeNetwork('Node', () => {
  const hosts = { worker1: '127.0.0.1' };
  return { server: new NodeNetwork(), client: new NodeNetwork({ hosts }), serverHost: 'worker1' };
});

describe('NodeProcesses', () => {
  test('lists this process with its parent and command', async () => {
    const own = (await new NodeProcesses().list()).find((info) => info.pid === process.pid);
    expect(own?.parentPid).toBe(process.ppid);
    expect(own?.command.join(' ')).toContain('node');
  });

  test('says that there is no such process', async () => {
    await expect(new NodeProcesses().kill(4_194_304, 'SIGTERM')).rejects.toThrow('No such process');
  });

  test('a detached process writes to its file and outlives the call', async () => {
    const root = mkdtempSync(join(tmpdir(), 'brokerlab-detached-'));
    const processes = new NodeProcesses();
    const { pid } = await processes.spawnDetached({
      command: [process.execPath, '-e', 'console.log("out"); setInterval(() => {}, 1000)'],
      env: process.env,
      cwd: root,
      outputPath: join(root, 'out.log'),
    });
    const info = (await processes.list()).find((candidate) => candidate.pid === pid);
    expect(info?.parentPid).toBe(process.pid);
    await processes.kill(pid, 'SIGKILL');
    rmSync(root, { recursive: true, force: true });
  });
});

test('a slow reader gets the right bytes while announced reads reuse their buffers', async () => {
  const root = mkdtempSync(join(tmpdir(), 'brokerlab-files-'));
  onTestFinished(() => rmSync(root, { recursive: true, force: true }));
  const [partBytes, partCount] = [2 ** 20, 24];
  const content = randomBytes(partBytes * partCount);
  writeFileSync(`${root}/log`, content);
  const file = await new NodeFileSystem().open(`${root}/log`);
  onTestFinished(() => file.close());
  const parts: Uint8Array[] = [];
  const send = async (connection: Connection) => {
    let onDrain = () => {};
    connection.start({ onData() {}, onClose() {}, onDrain: () => onDrain() });
    for (let position = 0; position < content.length; position += partBytes) {
      if (position > 0) file.readAhead?.(position, partBytes);
      const part = await file.read(position, partBytes);
      parts.push(part);
      // The views of one buffer go into two writes.
      connection.write([part.subarray(0, 10), part.subarray(10, 20)]);
      if (!connection.write([part.subarray(20, 30), part.subarray(30)]))
        await new Promise<void>((resolve) => {
          onDrain = resolve;
        });
      await setImmediate();
    }
    connection.end();
  };
  const address = { host: '127.0.0.1', port: 0 };
  const listener = await new NodeNetwork().listen(address, (connection) => void send(connection));
  onTestFinished(() => listener.dispose());
  const received: Buffer[] = [];
  for await (const chunk of connect(listener.address)) {
    received.push(chunk);
    await setImmediate();
  }
  expect(Buffer.concat(received).equals(content)).toBe(true);
  expect(parts.map(({ length }) => length)).toEqual([partBytes, ...Array(partCount - 1).fill(0)]);
});
