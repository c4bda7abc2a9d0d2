// A failed browser test leaves a trace and screenshots in .cache/failures/.
import { basename } from 'node:path';
import type { BrowserContext } from 'playwright-core';
import { afterEach } from 'vitest';
import { chromiumEvents } from '../browser/chromium.ts';
import { saveEvidence, startTrace } from '../browser/evidence.ts';

const open = new Set<BrowserContext>();

chromiumEvents.on('context', (context) => {
  open.add(context);
  context.on('close', () => open.delete(context));
  void startTrace(context);
});

afterEach(async ({ task }) => {
  if (task.result?.state !== 'fail' || open.size === 0) return;
  const name = `${basename(task.file.name, '.test.ts')} ${task.name}`;
  process.stderr.write(`Trace and screenshots: ${await saveEvidence(name, [...open])}\n`);
});
