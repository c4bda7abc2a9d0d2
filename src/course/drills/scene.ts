import { choose, pick } from './seed.ts';

const businesses = [
  { topic: 'orders', producer: 'checkout', consumer: 'billing' },
  { topic: 'payments', producer: 'cashier', consumer: 'settlement' },
  { topic: 'parcels', producer: 'scanner', consumer: 'routing' },
  { topic: 'bookings', producer: 'frontdesk', consumer: 'ticketing' },
  { topic: 'rides', producer: 'hailing', consumer: 'dispatch' },
] as const;

export type Business = (typeof businesses)[number]['topic'];

/** The names and numbers of one drill. */
export interface Scene {
  readonly business: Business;
  readonly topic: string;
  readonly group: string;
  /** The names of the two services. */
  readonly producer: string;
  readonly consumer: string;
  /** Where most customers are. */
  readonly region: string;
  readonly recordsPerSecond: number;
  /** The nodes in the seed's order. A fault on one machine is on the first. */
  readonly nodes: readonly [number, number, number];
  /** Returns the seed's number from `min` to `max` for a subject. */
  number(subject: string, min: number, max: number): number;
}

export function sceneOf(seed: number): Scene {
  const { topic, producer, consumer } = pick<(typeof businesses)[number]>(
    seed,
    'business',
    businesses,
  );
  const number = (subject: string, min: number, max: number) =>
    min + choose(seed, subject, max - min + 1);
  const first = number('node', 1, 3);
  return {
    business: topic,
    topic: `${pick(seed, 'prefix', ['prod', 'live', 'app', 'web'])}-${topic}`,
    group: `${consumer}-v${number('version', 2, 9)}`,
    producer,
    consumer,
    region: pick(seed, 'region', ['north', 'east', 'south', 'west']),
    recordsPerSecond: number('rate', 7, 9),
    nodes: [first, (first % 3) + 1, ((first + 1) % 3) + 1],
    number,
  };
}
