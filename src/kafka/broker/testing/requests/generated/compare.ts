import { type Deliberate, deliberateDifferences } from './deliberate-differences.ts';
import type { Step, Transcript } from './play.ts';

/** A request after which the two nodes differ. */
export interface Difference {
  readonly scene: number;
  readonly title: string;
  readonly request: string;
  /** The two responses, or the first two probes that differ. */
  readonly ours: string;
  readonly theirs: string;
}

export interface Comparison {
  /** A scene's requests are compared until the states of the nodes differ. */
  readonly comparedCount: number;
  /** How many requests had each of the deliberate differences. */
  readonly deliberate: ReadonlyMap<Deliberate, number>;
  readonly unexplained: readonly Difference[];
}

/** Compares what our node did with what Apache Kafka did. */
export function compare(ours: Transcript, theirs: Transcript): Comparison {
  const deliberate = new Map<Deliberate, number>();
  const unexplained: Difference[] = [];
  let comparedCount = 0;
  for (const [number, steps] of Object.entries(ours)) {
    const scene = Number(number);
    for (const [index, our] of steps.entries()) {
      const their = theirs[scene]?.[index];
      if (their === undefined) throw new RangeError(`scene ${scene} has no step ${index}`);
      comparedCount++;
      const difference = differenceOf(scene, our, their);
      if (difference === undefined) continue;
      const hasOtherState = our.state.join() !== their.state.join();
      const known = deliberateDifferences.find(
        (each) => (each.changesState || !hasOtherState) && explains(each, difference),
      );
      if (known === undefined) unexplained.push(difference);
      else deliberate.set(known, (deliberate.get(known) ?? 0) + 1);
      if (known === undefined || known.changesState) break;
    }
  }
  return { comparedCount, deliberate, unexplained };
}

function differenceOf(scene: number, our: Step, their: Step): Difference | undefined {
  const { title, request } = our;
  if (our.response !== their.response) {
    return { scene, title, request, ours: our.response, theirs: their.response };
  }
  const index = our.state.findIndex((probe, i) => probe !== their.state[i]);
  if (index < 0) return undefined;
  const [ours, theirs] = [our, their].map(({ state }) => `afterwards ${state[index]}`);
  return { scene, title, request, ours: ours ?? '', theirs: theirs ?? '' };
}

function explains(known: Deliberate, difference: Difference): boolean {
  const parts = ['title', 'request', 'ours', 'theirs'] as const;
  return parts.every((part) => known[part]?.test(difference[part]) ?? true);
}

export function formatDifference({ scene, title, request, ours, theirs }: Difference): string {
  return `scene ${scene}: ${title}\n  request ${request}\n  ours    ${ours}\n  Kafka   ${theirs}`;
}
