import { defineConfig } from 'vitest/config';

const noBenchmarks = { benchmark: { include: [] } };

/** By default, Vitest leaves one core free, which is half of a small machine. */
const allCores = { maxWorkers: '100%' };

/** `expect.poll` looks again at once, and waits for the event as long as the test may run. */
const untilItHappens = { expect: { poll: { interval: 1, timeout: 50_000 } } };

/** Each look costs a round trip to a browser or a process, so the looks are further apart. */
const untilItHappensOutside = { expect: { poll: { interval: 50, timeout: 50_000 } } };

/** Real clients against the real bundles in sandboxes/, real processes, real disks. */
const withProcesses = { testTimeout: 120_000, hookTimeout: 60_000, ...untilItHappensOutside, ...noBenchmarks };

/** Real Chromium against the built site in dist/. */
const inChromium = {
  testTimeout: 180_000,
  hookTimeout: 120_000,
  fileParallelism: false,
  // Vitest wants projects with another number of workers to run after the others.
  sequence: { groupOrder: 2 },
  setupFiles: ['src/testing/setup/failure-evidence.ts'],
  ...untilItHappensOutside,
  ...noBenchmarks,
};

/** The tests with processes that need nothing but Node. */
const clients = ['src/**/{kafkajs,platformatic,word-count,streams-manual,kill-nine}.interop.test.ts'];

/** The browser tests that play long parts of lessons. They would take `npm test` beyond ten minutes. */
const journeys = [
  'src/site/e2e/{accessibility,dev-server,disk,efak,instructors-guide,keep-lab,keyboard}.e2e.test.ts',
  'src/site/e2e/{checklist,kraft-lessons,panels,playground,programs,shared-link,zookeeper}.e2e.test.ts',
  'src/site/e2e/{assignments,classroom,drills,lti,runtimes,term}.e2e.test.ts',
];

const projects = {
  unit: {
    include: ['src/**/*.test.ts'],
    exclude: ['src/**/*.{sim,interop,e2e,install}.test.ts'],
    // Loading the broker again for each file takes longer than most of the tests.
    isolate: false,
    restoreMocks: true,
    setupFiles: ['src/testing/setup/seed-properties.ts'],
    // Ends a test that hangs. A busy machine does not reach it.
    testTimeout: 60_000,
    ...allCores,
    ...untilItHappens,
  },
  clients: { ...withProcesses, ...allCores, include: clients },
  interop: {
    ...withProcesses,
    include: ['src/**/*.interop.test.ts'],
    exclude: clients,
    // A JVM that starts takes both cores, and the sessions of a cluster beside it would expire.
    fileParallelism: false,
    sequence: { groupOrder: 1 },
  },
  e2e: { ...inChromium, include: ['src/**/*.e2e.test.ts'], exclude: journeys },
  journeys: { ...inChromium, include: journeys },
  // The package as users install it. Needs npm's registry.
  install: {
    ...inChromium,
    include: ['src/**/*.install.test.ts'],
    testTimeout: 900_000,
    hookTimeout: 900_000,
    sequence: { groupOrder: 3 },
  },
};

export default defineConfig({
  test: {
    projects: Object.entries(projects).map(([name, test]) => ({ test: { name, ...test } })),
  },
});
