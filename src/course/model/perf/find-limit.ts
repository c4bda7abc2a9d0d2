import { escapeProperty, parseProperties } from '../../../base/properties.ts';
import type { ExecResult } from '../check.ts';
import { parsePerfOutput } from '../perf-run.ts';
import { allPerfSettings, fullName } from '../perf-settings.ts';
import type { ChartedRun, LoadPoint } from './charted-run.ts';
import { commandLine } from './run-recording.ts';

export interface LimitSearch {
  /** A producer run of this lab. The search uses its settings. */
  readonly run: ChartedRun;
  /** How much one step may write, with all replicas. */
  readonly bytesMax: number;
  /** Created for each step and deleted after it. */
  readonly scratchTopic: string;
  /** Returns what the name of a new topic must begin with on these bootstrap servers. */
  prefixAt?(servers: string): string;
  /** Runs a command line where the run was started. */
  exec(command: string): Promise<ExecResult>;
  /** Called before each step with the curve so far. Returning false ends the search. */
  onStep(rateWanted: number, curve: readonly LoadPoint[]): boolean;
}

const stepSeconds = 4;
const stepsMax = 12;
/** Latency rises steeply just below the limit, where doubling the rate leaves a gap. */
const sharesNearLimit = [0.7, 0.85];

/**
 * Runs the producer's perf tool at doubling rates until it falls behind, then at two rates just below its best. It writes
 * to a scratch topic with the replicas and settings of the run's topic. Rejects with the error of a tool that fails.
 */
export async function findLimit(wanted: LimitSearch): Promise<readonly LoadPoint[]> {
  const prefix = wanted.prefixAt?.((await connectionOf(wanted)).servers) ?? '';
  const search = { ...wanted, scratchTopic: prefix + wanted.scratchTopic };
  const topic = await describeTopic(search);
  const curve: LoadPoint[] = [];
  const step = async (rate: number) => {
    const rateWanted = Math.max(1, Math.round(Number(rate.toPrecision(2))));
    if (!search.onStep(rateWanted, [...curve])) return false;
    if (curve.some((point) => point.rateWanted === rateWanted)) return true;
    curve.push(await measure(search, topic, rateWanted));
    curve.sort((a, b) => a.rateWanted - b.rateWanted);
    return true;
  };
  let rate = firstRate(search.run);
  for (let steps = 0; steps < stepsMax && curve.every(keepsUp); steps++, rate *= 2)
    if (!(await step(rate))) return curve;
  const best = Math.max(...curve.map(({ recordsPerSecond }) => recordsPerSecond));
  for (const share of sharesNearLimit) if (!(await step(share * best))) break;
  return curve;
}

export function keepsUp({ rateWanted, recordsPerSecond }: LoadPoint): boolean {
  return 0.9 * rateWanted <= recordsPerSecond;
}

function firstRate({ recordsPerSecond, diagnosis }: ChartedRun): number {
  return recordsPerSecond / (diagnosis?.limit === 'rate' ? 2 : 6);
}

interface TopicLayout {
  /** By partition. */
  readonly replicas: readonly (readonly string[])[];
  readonly configs: readonly string[];
}

async function describeTopic(search: LimitSearch): Promise<TopicLayout> {
  const { topic = '' } = settingsOf(search.run);
  const text = await topicsTool(search, '--describe', '--topic', topic);
  return {
    replicas: [...text.matchAll(/\tReplicas: ([\d,]+)/g)].map(([, ids = '']) => ids.split(',')),
    configs: /Configs: (\S+)/.exec(text)?.[1]?.split(/,(?=[\w.]+=)/) ?? [],
  };
}

async function measure(
  search: LimitSearch,
  { replicas, configs }: TopicLayout,
  rateWanted: number,
): Promise<LoadPoint> {
  const { run, scratchTopic: topic, bytesMax } = search;
  const recordBytes = (run.megabytesPerSecond * 2 ** 20) / run.recordsPerSecond + 20;
  const recordsMax = Math.ceil(bytesMax / recordBytes / (replicas[0]?.length ?? 1));
  const records = Math.min(stepSeconds * rateWanted, recordsMax);
  const options = { topic, throughput: `${rateWanted}`, 'num-records': `${records}` };
  await topicsTool(
    search,
    ...['--create', '--topic', topic],
    ...['--replica-assignment', replicas.map((ids) => ids.join(':')).join()],
    ...[...configs, 'file.delete.delay.ms=0'].flatMap((config) => ['--config', config]),
  );
  try {
    const args = withOptions(run.process?.command.slice(1) ?? [], options);
    const output = await search.exec(commandLine(['kafka-producer-perf-test.sh', ...args]));
    const [result] = parsePerfOutput(output.stdout, '');
    if (result?.kind !== 'producer' || result.records < records) throw errorOf(output);
    const { p50, p99 } = result.latencyMs;
    return { rateWanted, recordsPerSecond: result.recordsPerSecond, p50, p99 };
  } finally {
    await topicsTool(search, '--delete', '--topic', topic);
  }
}

/** Replaces the values of options, which may be abbreviated or joined by `=`. */
function withOptions(args: readonly string[], values: Readonly<Record<string, string>>): string[] {
  const valueFor = (arg = '') =>
    arg.startsWith('--') ? values[fullName(arg.slice(2))] : undefined;
  return splitOptions(args).map((arg, index, all) => valueFor(all[index - 1]) ?? arg);
}

function splitOptions(args: readonly string[]): string[] {
  return args.flatMap((arg) => (arg.startsWith('--') ? arg.split(/=(.*)/s, 2) : arg));
}

/** Returns the run's bootstrap servers, and its file of settings with their values. */
async function connectionOf(search: LimitSearch) {
  const settings = settingsOf(search.run);
  const file = settings['producer.config'];
  const inFile = file ? parseProperties(await outputOf(search, ['cat', '--', file])) : {};
  const servers = settings['bootstrap.servers'] ?? inFile['bootstrap.servers'] ?? '';
  return { servers, file, inFile };
}

async function topicsTool(search: LimitSearch, ...args: readonly string[]): Promise<string> {
  const { servers, file, inFile } = await connectionOf(search);
  // The topics tool requires the servers on its command line, even if its file has them.
  const runWith = (config: string | undefined) =>
    outputOf(search, [
      ...['kafka-topics.sh', '--bootstrap-server', servers],
      ...(config ? ['--command-config', config] : []),
      ...args,
    ]);
  const login = loginOf(search.run);
  if (login.length === 0) return await runWith(file);
  // It takes a login only from a file.
  const merged = `/tmp/${search.scratchTopic}.properties`;
  const lines = [...Object.entries(inFile), ...login].map(
    ([name, value]) => `${escapeProperty(name, true)}=${escapeProperty(value, false)}`,
  );
  try {
    const written = await search.exec(`${commandLine(['printf', '%s\\n', ...lines])} > ${merged}`);
    if (written.exitCode !== 0) throw errorOf(written);
    return await runWith(merged);
  } finally {
    await search.exec(`rm -f ${merged}`);
  }
}

/** Reads the process's command, because the run's own leaves out what follows a password. */
function settingsOf({ process, command }: ChartedRun): ReturnType<typeof allPerfSettings> {
  return allPerfSettings(process === undefined ? command : commandLine(process.command));
}

/** Returns the security settings of `--producer-props`. `allPerfSettings` would drop the quotes of a JAAS line. */
function loginOf({ process }: ChartedRun): (readonly [name: string, value: string])[] {
  return splitOptions(process?.command ?? []).flatMap((arg) => {
    const [, name, value = ''] = /^((?:security|sasl|ssl)\.[^=]+)=(.*)/s.exec(arg) ?? [];
    return name === undefined ? [] : [[name, value] as const];
  });
}

async function outputOf(search: LimitSearch, command: readonly string[]): Promise<string> {
  const output = await search.exec(commandLine(command));
  if (output.exitCode !== 0) throw errorOf(output);
  return output.stdout;
}

function errorOf({ exitCode, stdout, stderr }: ExecResult): Error {
  const line = /^Error.*/m.exec(stdout) ?? /.+/.exec(stderr);
  return new Error(line?.[0] ?? `exit code ${exitCode}`);
}
