// A first visit on a slow link, and the return to a large lab.
import { once } from 'node:events';
import type { Server } from 'node:http';
import { setTimeout as pause } from 'node:timers/promises';
import type { Page } from 'playwright-core';
import { untilLabIsSaved } from '../../src/lab/testing/saved-lab.ts';
import { createSiteServer } from '../../src/package/server/site-server.ts';
import { launchChromiumProfile } from '../../src/testing/browser/chromium.ts';
import { skipPrefetch } from '../../src/testing/browser/skip-prefetch.ts';
import { BenchError } from '../support/bench-error.ts';
import { exec } from '../support/lab-page.ts';
import { parseConsumerLine } from '../support/perf-tools.ts';
import { portOf, type SlowLink, slowLinkTo } from '../support/slow-link.ts';
import { table } from '../support/tables.ts';
import { formatRatio, withRange } from '../support/turns.ts';

interface Download {
  readonly requests: number;
  readonly bytes: number;
  readonly ms: number;
}

export interface FirstVisit {
  readonly startPage: Download;
  readonly firstBroker: Download;
}

interface Returns {
  readonly promptMs: readonly number[];
  readonly recordMs: readonly number[];
}

export interface LabReturn {
  readonly place: string;
  readonly empty: Returns;
  readonly large: Returns;
}

const lesson = '/en/00-start/01-first-message/';
const kafka = '--bootstrap-server worker1:9092 --topic test';
const startBroker = `kafka-server-start.sh -daemon $KAFKA_HOME/config/kraft/server.properties
until grep -q 'Kafka Server started' $KAFKA_HOME/logs/* 2>/dev/null; do sleep 0.05; done`;
const lookingMs = 8_000;
const reloads = 3;

export async function measureFirstVisit(): Promise<FirstVisit> {
  const server = await listen(createSiteServer());
  try {
    return {
      startPage: await download(slowLinkTo(server), '/en/', () => pause(lookingMs)),
      firstBroker: await download(slowLinkTo(server), lesson, async (page) => {
        await page.getByRole('button', { name: 'Start lab' }).first().click();
        await exec(page, startBroker);
      }),
    };
  } finally {
    server.close();
  }
}

function download(
  { server, requests }: SlowLink,
  path: string,
  act: (page: Page) => Promise<unknown>,
): Promise<Download> {
  return inNewProfile(server, async (page) => {
    const startMs = performance.now();
    await page.goto(`http://localhost:${portOf(server)}${path}`);
    await act(page);
    const bytes = requests.reduce((sum, request) => sum + request.bytes, 0);
    return { requests: requests.length, bytes, ms: performance.now() - startMs };
  });
}

export async function measureLabReturns(records: number): Promise<readonly LabReturn[]> {
  const measured: LabReturn[] = [];
  for (const [place, host] of Object.entries({
    localhost: 'localhost',
    'plain http': 'lab.test',
  })) {
    const server = createSiteServer();
    await inNewProfile(server, async (page) => {
      await skipPrefetch(page.context());
      await page.goto(`http://${host}:${portOf(server)}${lesson}`);
      await exec(page, `${startBroker}; echo first | kafka-console-producer.sh ${kafka}`);
      const empty = await reload(page);
      await exec(
        page,
        `kafka-producer-perf-test.sh --topic test --num-record ${records} --record-size 1024 --throughput -1 --producer-props bootstrap.servers=worker1:9092 acks=1`,
      );
      measured.push({ place, empty, large: await reload(page) });
      const read = await exec(
        page,
        `kafka-consumer-perf-test.sh ${kafka} --messages ${records + 1}`,
      );
      if (parseConsumerLine(read).records !== records + 1)
        throw new BenchError(`Not all records came back after a reload: ${read}`);
    });
  }
  return measured;
}

async function reload(page: Page): Promise<Returns> {
  const times = { promptMs: [] as number[], recordMs: [] as number[] };
  while (times.promptMs.length < reloads) {
    await untilLabIsSaved(page);
    await page.reload();
    // A restored terminal shows its old prompt before its shell runs.
    await exec(page, 'true');
    await page.locator('.xterm-rows', { hasText: ']$' }).first().waitFor();
    times.promptMs.push(await page.evaluate('performance.now()'));
    await exec(
      page,
      `kafka-console-consumer.sh ${kafka} --partition 0 --offset 0 --max-messages 1`,
    );
    times.recordMs.push(await page.evaluate('performance.now()'));
  }
  return times;
}

async function inNewProfile<T>(server: Server, measure: (page: Page) => Promise<T>): Promise<T> {
  await listen(server);
  const context = await launchChromiumProfile('', { viewport: { width: 1366, height: 650 } });
  try {
    return await measure(await context.newPage());
  } finally {
    await context.close();
    server.close();
  }
}

async function listen(server: Server): Promise<Server> {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return server;
}

export function firstVisitSection({ startPage, firstBroker }: FirstVisit): string[] {
  const kilobytes = ({ bytes }: Download) => (bytes / 1e3).toFixed(0);
  const rows = [
    ['start page, kB', kilobytes(startPage)],
    ['to the broker, requests', String(firstBroker.requests)],
    ['… kB', kilobytes(firstBroker)],
    ['… s', (firstBroker.ms / 1e3).toFixed(1)],
  ];
  return [
    '## A first visit',
    '',
    `A new profile at 1.6 Mbit/s and 150 ms looks at the start page for ${lookingMs / 1e3} s. Another opens the first lesson, clicks *Start lab* at once, and starts a broker.`,
    '',
    ...table(['', 'tab'], rows),
  ];
}

export function labReturnSection(returns: readonly LabReturn[]): string[] {
  const rows = returns.map(({ place, empty, large }) => [
    place,
    withRange(empty.promptMs),
    withRange(large.promptMs),
    formatRatio(large.promptMs, empty.promptMs),
    withRange(empty.recordMs),
    withRange(large.recordMs),
  ]);
  const head = [
    'prompt, empty',
    'prompt, 1 GB',
    'ratio',
    'first record, empty',
    'first record, 1 GB',
  ];
  return [
    '## Reloading a lab',
    '',
    'Milliseconds from a reload to a working shell, and to the first consumed record. The broker recovers its log as after a crash.',
    '',
    ...table(['', ...head], rows),
  ];
}
