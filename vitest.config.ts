import { defineConfig } from 'vitest/config';

const noBenchmarks = { benchmark: { include: [] } };

/** By default, Vitest leaves one core free, which is half of a small machine. */
const allCores = { maxWorkers: '100%' };

/** `expect.poll` looks again at once, and waits for the event as long as the test may run. */
const untilItHappens = { expect: { poll: { interval: 1, timeout: 50_000 } } };

/** Each look costs a round trip to a browser or a process, so the looks are further apart. */
const untilItHappensOutside = { expect: { poll: { interval: 100, timeout: 50_000 } } };

/** Projects with another number of workers must be in another group. The groups run in turn. */
const twoAtOnce = { maxWorkers: 2, sequence: { groupOrder: 1 } };
const oneAtOnce = { fileParallelism: false, sequence: { groupOrder: 2 } };

/** Real clients against the real bundles in sandboxes/, real processes, real disks. */
const withProcesses = {
  testTimeout: 180_000,
  hookTimeout: 120_000,
  ...untilItHappensOutside,
  ...noBenchmarks,
};

/** Real Chromium against the built site in dist/. */
const inChromium = {
  testTimeout: 300_000,
  hookTimeout: 120_000,
  setupFiles: ['src/testing/setup/browser-tests.ts'],
  ...untilItHappensOutside,
  ...noBenchmarks,
};

const interop = (...names: readonly string[]) =>
  names.map((name) => `src/**/${name}.interop.test.ts`);
const e2e = (...names: readonly string[]) =>
  names.map((name) => `src/site/e2e/${name}.e2e.test.ts`);

/** They need nothing but Node. */
const clients = interop('kafkajs', 'platformatic', 'word-count', 'streams-manual', 'kill-nine');

/** They test no failover within a cluster, so a JVM may start beside them. The others run alone. */
const withoutFailovers = interop(
  'actions',
  'avro',
  'caddy',
  'efak-apache',
  'efak-install',
  'efak-moves',
  'efak-prometheus',
  'efak-registry',
  'java-consumer-protocol',
  'java-streams',
  'java-surface',
  'java-tools',
  'kcat',
  'kill',
  'lti',
  'mariadb',
  'named-cluster',
  'same-disk',
  'secure-cluster',
  'security',
  'transactions-on-disk',
);

/** They run on Apache Kafka what a recording or a lesson's solution guards on ours, or mix its nodes with ours. */
const comparisons = interop(
  'same-answers',
  'same-decisions',
  'same-as-java',
  'share-groups',
  'generated',
  'basics-programs',
  'production-programs',
  'lesson-programs',
  'flink',
  'secured-apache',
  'older-apache',
  'apache-broker',
  'schema-registry',
);

/** They start a framework on top of the Java clients, which `interop` tests directly. */
const frameworks = interop('connect', 'efak-connect', 'spring');

const longKills = interop(
  'copy-transactions',
  'efak-kills',
  'interrupted-benchmark',
  'kill-classrooms',
  'kill-instances',
);

/** The browser tests of `npm test`. They have about a minute. */
const firstSteps = e2e('lab', 'newcomer', 'earlier-releases', 'blocked-storage');

/** They replay whole lessons or a whole term. The solutions and the other journeys cover their parts. */
const longJourneys = e2e('kraft-lessons', 'term', 'zookeeper');

/** Maven and JVMs against a lab in Chromium. */
const withJava = e2e('java-bridge');

/** The package as users install it. Needs npm's registry. */
const installed = { ...inChromium, ...twoAtOnce, testTimeout: 900_000, hookTimeout: 900_000 };

/** It installs and builds the whole project a second time. */
const fromGit = ['src/package/bin/git.install.test.ts'];

/** It builds a Starlight site several times. */
const embedding = ['src/package/bin/embedding.install.test.ts'];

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
  clients: { ...withProcesses, ...twoAtOnce, include: clients },
  interop: { ...withProcesses, ...twoAtOnce, include: withoutFailovers },
  'interop-alone': {
    ...withProcesses,
    ...oneAtOnce,
    include: interop('*'),
    exclude: [...clients, ...withoutFailovers, ...comparisons, ...longKills, ...frameworks],
  },
  comparisons: {
    ...withProcesses,
    ...oneAtOnce,
    include: [...comparisons, ...interop('efak-apache')],
    provide: { everyRelease: true },
  },
  frameworks: { ...withProcesses, ...oneAtOnce, include: frameworks },
  kills: { ...withProcesses, ...oneAtOnce, include: longKills },
  e2e: { ...inChromium, ...twoAtOnce, include: firstSteps },
  journeys: {
    ...inChromium,
    ...twoAtOnce,
    include: ['src/**/*.e2e.test.ts'],
    exclude: [...firstSteps, ...withJava, ...longJourneys],
  },
  'long-journeys': { ...inChromium, ...twoAtOnce, include: longJourneys },
  'java-bridge': { ...inChromium, ...oneAtOnce, include: withJava },
  install: { ...installed, include: ['src/**/*.install.test.ts'], exclude: [...fromGit, ...embedding] },
  embedding: { ...installed, include: embedding },
  'git-install': { ...installed, include: fromGit },
};

export default defineConfig({
  test: {
    projects: Object.entries(projects).map(([name, test]) => ({ test: { name, ...test } })),
  },
});
