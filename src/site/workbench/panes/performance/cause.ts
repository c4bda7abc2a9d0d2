// Says in words what has limited a run.
import type { ListedRun } from '../../../../course/model/perf/charted-run.ts';
import { bottleneckOf } from '../../../../course/model/perf/machine-load.ts';
import { type Diagnosis, missedHardware, rank } from '../../../../course/model/perf/perf-limit.ts';
import {
  findingsOf as findingsOfText,
  limitsOf,
} from '../../../../course/model/perf/run-findings.ts';
import { fill } from '../../../../ui/translate.ts';
import { findingWordsOf } from './finding-words.ts';
import { formatNumber, formatShare, joinSentences, text } from './format.ts';

/** Returns '' for a run that kept up, and for one without a verdict. It gives no advice on the settings in `varied`, whose experiments know better. */
export function causeOf(run: ListedRun, varied: readonly string[] = []): string {
  const { diagnosis, kind, steady, trial } = run;
  if (run.state === 'pasted') return pastedCauseOf(run);
  if (diagnosis === undefined || steady?.load === 'unclear') return '';
  if (kind === 'endToEnd') return joinSentences([text.oneAtATime, ...endToEndCauseOf(diagnosis)]);
  const { limit, wait, bufferShare, loads = [] } = diagnosis;
  const isQueued = bufferShare !== undefined && loads.length === 0 && limit !== 'rate';
  return joinSentences([
    ...findingsOf(diagnosis, kind).flat(),
    wait?.cause === 'threads' && !varied.includes('num.io.threads') && text.seeThreads,
    isQueued && fill(text.buffer, { share: formatShare(bufferShare) }),
    isQueued &&
      (!limit || limit === 'computer') &&
      trial === undefined &&
      !varied.includes('batch.size') &&
      text.varyBatches,
  ]);
}

/** Names what the text shows. *Details* has the arithmetic. */
function pastedCauseOf(run: ListedRun): string {
  const names = limitsOf(run).map((finding) => findingWordsOf(finding, run).name);
  return joinSentences([...names, findingsOfText(run).length > 0 && text.findings.inDetails]);
}

/** The part of the cause that is the learner's own computer. A task does not hide it, since no setting would help. */
export function warningOf(run: ListedRun): string {
  const { diagnosis } = run;
  if (diagnosis === undefined || run.kind === 'endToEnd' || !missedHardware(diagnosis)) return '';
  return blamesComputer(diagnosis) ? causeOf(run) : joinSentences(starvation(diagnosis));
}

type Finding = readonly [name: string, why: string];

/** What makes a run's figures misleading comes before its limit. */
function findingsOf(diagnosis: Diagnosis, kind: ListedRun['kind']): readonly Finding[] {
  const { limit, followerLag, lateMs } = diagnosis;
  const findings: Finding[] = [];
  const isStarved = lateMs !== undefined && !blamesComputer(diagnosis);
  const isSlowed = isStarved && (limit === undefined || missedHardware(diagnosis));
  if (isSlowed) findings.push(starvation(diagnosis));
  if (followerLag)
    findings.push([
      text.followersBehind,
      fill(text.followersBehindWhy, { count: formatNumber(followerLag) }),
    ]);
  if (limit !== 'rate' && (findings.length === 0 || limit !== undefined))
    findings.push(reasonOf(diagnosis, text.clients[kind]));
  if (isStarved && !isSlowed) findings.push(['', text.starvedLatency]);
  return findings;
}

/** One record at a time fills nothing, so only a wait can explain the latency. */
function endToEndCauseOf(diagnosis: Diagnosis): readonly string[] {
  const isWaiting = diagnosis.limit !== undefined && !blamesComputer(diagnosis);
  return [
    ...(isWaiting ? reasonOf(diagnosis, text.clients.endToEnd) : []),
    ...(diagnosis.lateMs === undefined ? [] : [text.starvedLatency]),
  ];
}

function blamesComputer({ limit }: Diagnosis): boolean {
  return limit === 'computer' || limit === 'clientCpu' || limit === 'brokerCpu';
}

function starvation({ lateMs }: Diagnosis): Finding {
  return [text.starved, fill(text.starvedWhy, { ms: formatNumber(lateMs) })];
}

function reasonOf({ limit, shares, wait, loads = [] }: Diagnosis, client: string): Finding {
  if (wait) {
    const { name, why } = text.waits[wait.cause];
    return [fill(name, { ...wait }), fill(why, { ...wait })];
  }
  const say = (template: string, share = 0) =>
    fill(template, { client, share: formatShare(share) });
  const sayShare = (name: keyof typeof shares) => say(text.shares[name], shares[name]);
  const full = limit === 'hardware' && bottleneckOf(loads);
  if (full) {
    const isCopied = full.channel === 'incoming' && full.replicationShare > 0.05;
    const name = fill(text.full[full.channel], {
      machines: full.machines.join(text.listSeparator),
    });
    return [name, isCopied ? say(text.replicationShare, full.replicationShare) : ''];
  }
  if (limit === 'computer')
    return [text.computer, loads.length > 0 ? text.linksNotFilled : say(text.sharedCores)];
  const [first, second] = rank(shares).map(([name]) => sayShare(name));
  if (limit === undefined || limit === 'hardware' || limit === 'setting' || limit === 'rate')
    return ['', fill(text.mixed, { first, second })];
  const why = say(text.limits[limit].why, rank(shares)[0]?.[1]);
  const isComputer = limit === 'brokerCpu' || limit === 'disk';
  return [say(text.limits[limit].name), isComputer ? joinSentences([why, text.ownComputer]) : why];
}
