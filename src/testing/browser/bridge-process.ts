import { type ChildProcess, spawn } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { Page } from 'playwright-core';
import { freePort, isFree } from '../../base/host/nodejs/free-port.ts';
import { brokersMax } from '../../lab/bridge/broker-ports.ts';
import { atExit } from '../processes/at-exit.ts';

export interface BridgeProcess {
  readonly child: ChildProcess;
  readonly port: number;
  readonly bootstrap: string;
  readonly code: string;
}

export async function freeBridgePorts(): Promise<{ port: number; pagePort: number }> {
  for (;;) {
    const port = await freePort();
    const next = Array.from({ length: brokersMax + 1 }, (_, at) => isFree(port + 1 + at));
    if ((await Promise.all(next)).every(Boolean)) return { port, pagePort: port + brokersMax + 1 };
  }
}

/** Downloads the bridge from a site and runs it in an empty directory, as a learner does. */
export async function startBridge(origin: string, fixedPagePort?: number): Promise<BridgeProcess> {
  const folder = mkdtempSync(join(tmpdir(), 'brokerlab-bridge-'));
  const file = join(folder, 'brokerlab-bridge.mjs');
  writeFileSync(file, await (await fetch(`${origin}/brokerlab-bridge.mjs`)).text());
  const { port, pagePort } = await freeBridgePorts();
  const args = [file, `--port=${port}`, `--page-port=${fixedPagePort ?? pagePort}`];
  const child = spawn(process.execPath, args, { stdio: ['pipe', 'pipe', 'inherit'] });
  const exitTask = atExit(() => child.kill('SIGKILL'));
  child.once('exit', () => exitTask.dispose());
  const code = await new Promise<string>((resolve, reject) => {
    child.once('exit', () => reject(new Error('the bridge has not started')));
    createInterface(child.stdout).on('line', (line) =>
      /(?<=code: )\S+/.exec(line)?.forEach(resolve),
    );
  }).finally(() => rmSync(folder, { recursive: true }));
  return { child, port, bootstrap: `127.0.0.1:${port}`, code };
}

/** Starts the lab of an English page, and types a code into the bridge's dialog. */
export async function enterCode(page: Page, code: string): Promise<void> {
  await page.evaluate('lab.start()');
  if (await page.getByRole('dialog').isVisible()) await page.keyboard.press('Escape');
  await page.getByRole('button', { name: 'Options' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Connect local programs' }).click();
  await page.getByLabel('pairing code').fill(code);
  await page.keyboard.press('Enter');
}

export async function pair(page: Page, { code }: BridgeProcess): Promise<void> {
  await enterCode(page, code);
  await page.getByText('The bridge is on').waitFor();
  await page.keyboard.press('Escape');
}
