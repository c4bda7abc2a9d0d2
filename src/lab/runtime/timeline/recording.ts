import type { ClusterReport } from '../../../efak/cluster/cluster-report.ts';
import type { StateSample } from '../../watchers/state-sampler.ts';
import type { Arrow, ArrowBatch, Gap, Subject } from './arrow.ts';
import { type QuorumState, quorumOf } from './past-quorum.ts';

export type Sample =
  | StateSample
  | {
      readonly kind: 'quorum';
      readonly fromMs: number;
      readonly toMs: number;
      readonly state: QuorumState | undefined;
    };

/** Each subject and each kind of sample has its own limit, so that a busy producer never pushes out an election. */
export const trackBytesMax = 3 * 1_048_576;
/** An estimate for the objects of an arrow. */
const arrowBytes = 1_500;
const sampleBytes = 100;
const routineTimesMax = 200_000;
/** The quorum's leader describes the voters without the frames that are still on their way to it. */
const inFlightMs = 250;
const gapsMax = 1_000;
/** Losses that follow each other this closely are one gap. */
const sameGapMs = 1_000;

/** The newest items, up to a number of bytes. */
class Track<Item> {
  readonly items: Item[] = [];
  droppedCount = 0;
  bytes = 0;
  readonly #sizes: number[] = [];

  add(item: Item, bytes: number): void {
    this.items.push(item);
    this.#sizes.push(bytes);
    this.bytes += bytes;
    while (trackBytesMax < this.bytes) {
      this.items.shift();
      this.bytes -= this.#sizes.shift() ?? 0;
      this.droppedCount += 1;
    }
  }
}

/** What the timeline has recorded: seven tracks of arrows and three of samples, 32 MiB in all. */
export class Recording {
  readonly #arrows = new Map<Subject, Track<Arrow>>();
  readonly #samples = new Map<Sample['kind'], Track<Sample>>();
  /** Sorted. A fold still knows its size when its arrows have been dropped. */
  readonly #routineTimes: number[] = [];
  readonly #gaps: Gap[] = [];

  get bytes(): number {
    const tracks = [...this.#arrows.values(), ...this.#samples.values()];
    return tracks.reduce((sum, { bytes }) => sum + bytes, 8 * this.#routineTimes.length);
  }

  addArrows({ arrows, gap }: ArrowBatch): void {
    for (const arrow of arrows) {
      const { request, response } = arrow.exchange ?? {};
      const frameBytes = (request?.bytes.length ?? 0) + (response?.bytes.length ?? 0);
      const factBytes = sampleBytes * (arrow.facts?.length ?? 0);
      trackOf(this.#arrows, arrow.subject).add(arrow, arrowBytes + frameBytes + factBytes);
      if (arrow.subject === 'routine')
        this.#routineTimes.splice(this.#routineBefore(arrow.atMs), 0, arrow.atMs);
    }
    if (routineTimesMax < this.#routineTimes.length)
      this.#routineTimes.splice(0, routineTimesMax / 10);
    if (gap !== undefined) this.addGap(gap);
  }

  addGap(gap: Gap): void {
    const last = this.#gaps.at(-1);
    if (last?.reason === gap.reason && gap.fromMs - last.toMs < sameGapMs) {
      this.#gaps.splice(-1, 1, { ...last, toMs: gap.toMs, count: last.count + gap.count });
    } else this.#gaps.push(gap);
    if (gapsMax < this.#gaps.length) this.#gaps.shift();
  }

  addSample(sample: Sample): void {
    const track = trackOf(this.#samples, sample.kind);
    const last = track.items.at(-1);
    const { fromMs, toMs, state } = sample;
    const text = JSON.stringify(state ?? null);
    // An unchanged state is shared with the sample before.
    if (last !== undefined && text === JSON.stringify(last.state ?? null))
      track.add({ ...last, fromMs, toMs }, sampleBytes);
    else track.add(sample, sampleBytes + text.length);
  }

  addClusterReport({ atMs, quorum }: ClusterReport): void {
    this.addSample({
      kind: 'quorum',
      fromMs: atMs - inFlightMs,
      toMs: atMs,
      state: quorum && quorumOf(quorum),
    });
  }

  /** In the order in which they were sent. */
  arrowsOf(subjects: readonly Subject[]): readonly Arrow[] {
    const arrows = subjects.flatMap((subject) => this.#arrows.get(subject)?.items ?? []);
    return arrows.sort((a, b) => a.atMs - b.atMs || a.id - b.id);
  }

  samplesOf<Kind extends Sample['kind']>(kind: Kind): readonly (Sample & { kind: Kind })[] {
    return (this.#samples.get(kind)?.items ?? []) as (Sample & { kind: Kind })[];
  }

  gapsOf(subjects: readonly Subject[]): readonly Gap[] {
    const dropped = subjects.flatMap((subject): Gap[] => {
      const { items = [], droppedCount: count = 0 } = this.#arrows.get(subject) ?? {};
      const atMs = Math.min(...items.map((arrow) => arrow.atMs));
      return count === 0 ? [] : [{ reason: 'dropped', fromMs: atMs, toMs: atMs, count }];
    });
    return [...dropped, ...this.#gaps];
  }

  routineBetween(fromMs: number, toMs: number): number {
    return this.#routineBefore(toMs) - this.#routineBefore(fromMs);
  }

  #routineBefore(atMs: number): number {
    let [low, high] = [0, this.#routineTimes.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((this.#routineTimes[middle] ?? 0) < atMs) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}

function trackOf<Key, Item>(tracks: Map<Key, Track<Item>>, key: Key): Track<Item> {
  const track = tracks.get(key) ?? new Track();
  tracks.set(key, track);
  return track;
}
