// Around each browser test: a failure leaves a trace and screenshots in .cache/failures/, and the
// test's profiles are closed, so that their labs take no time from the next test.
import { basename } from 'node:path';
import type { BrowserContext } from 'playwright-core';
import { afterEach, beforeEach } from 'vitest';
import { chromiumEvents } from '../browser/chromium.ts';
import { saveEvidence, startTrace } from '../browser/evidence.ts';

const open = new Set<BrowserContext>();

chromiumEvents.on('context', (context) => {
  open.add(context);
  context.on('close', () => open.delete(context));
  // As long as `expect.poll` waits.
  context.setDefaultTimeout(50_000);
  void startTrace(context);
});

beforeEach(({ onTestFinished }) => {
  const ofFile = new Set(open);
  onTestFinished(async () => {
    for (const context of open) if (!ofFile.has(context)) await context.close();
  });
});

afterEach(async ({ task }) => {
  if (task.result?.state !== 'fail' || open.size === 0) return;
  const name = `${basename(task.file.name, '.test.ts')} ${task.name}`;
  process.stderr.write(`Trace and screenshots: ${await saveEvidence(name, [...open])}\n`);
});
