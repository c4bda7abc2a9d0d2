import { spawn } from 'node:child_process';
import { existsSync } from 'node:fs';
import { setTimeout as pause } from 'node:timers/promises';
import { freePort } from '../../base/host/nodejs/free-port.ts';

/**
 * Drives WebKitGTK, the engine of Safari, by WebDriver (https://www.w3.org/TR/webdriver/). Playwright needs a WebKit of
 * its own, which package managers do not have. Names and meanings are Playwright's. There is one page at a time.
 */
export interface WebKitUnderTest {
  newContext(): Promise<{ newPage(): Promise<WebKitPage>; close(): Promise<unknown> }>;
  close(): void;
}

export interface WebKitPage {
  goto(url: string): Promise<void>;
  /** Waits for the expression's promise. Its value has to be JSON. */
  evaluate<Value>(expression: string): Promise<Value>;
}

const driverPath = '/usr/bin/WebKitWebDriver';
const scriptMsMax = 290_000;

export async function launchWebKit(): Promise<WebKitUnderTest> {
  if (!existsSync(driverPath))
    throw new TypeError('No WebKit found: apt-get install webkit2gtk-driver xvfb xauth');
  const port = await freePort();
  const env = { ...process.env, WEBKIT_DISABLE_COMPOSITING_MODE: '1' };
  const driver = spawn('xvfb-run', ['-a', driverPath, `--port=${port}`], {
    env,
    detached: true,
    stdio: 'ignore',
  });
  const close = () => {
    process.off('exit', close);
    process.kill(-driver.pid!);
  };
  process.once('exit', close);
  const url = `http://127.0.0.1:${port}`;
  while (driver.exitCode === null && !(await send('GET', `${url}/status`).catch(() => false)))
    await pause(100);
  return {
    async newContext() {
      const capabilities = { alwaysMatch: { timeouts: { script: scriptMsMax } } };
      const { sessionId } = await send<{ sessionId: string }>('POST', `${url}/session`, {
        capabilities,
      });
      const session = `${url}/session/${sessionId}`;
      return {
        newPage: async () => pageOf(session),
        close: () => send('DELETE', session).catch(() => undefined),
      };
    },
    close,
  };
}

function pageOf(session: string): WebKitPage {
  const evaluate = async <Value>(expression: string): Promise<Value> => {
    const script = `(async () => JSON.stringify(await (${expression})) ?? 'null')().then((json) => ({ json }), (error) => ({ failure: String(error) })).then(arguments[0])`;
    const { json, failure } = await send<{ json: string; failure?: string }>(
      'POST',
      `${session}/execute/async`,
      { script, args: [] },
    );
    if (failure !== undefined) throw new Error(failure);
    return JSON.parse(json);
  };
  return {
    evaluate,
    async goto(url) {
      await send('POST', `${session}/url`, { url });
      await evaluate(
        "document.readyState === 'complete' || new Promise((loaded) => addEventListener('load', () => loaded()))",
      );
    },
  };
}

async function send<Value>(method: string, url: string, body?: object): Promise<Value> {
  const response = await fetch(url, {
    method,
    body: body === undefined ? null : JSON.stringify(body),
  });
  const { value } = (await response.json()) as { value: Value };
  if (!response.ok) throw new Error(`WebKit: ${JSON.stringify(value)}`);
  return value;
}
