import { SeededRandom } from '../../../base/host/virtual/seeded-random.ts';
import { randomBelow } from '../../../base/random.ts';
import { type Step, streamOperators, tableOperators } from './operators.ts';

/** Records with an odd timestamp get a header. */
export type Input = readonly [
  topic: string,
  key: string | null,
  value: string | null,
  timestamp: number,
];

export interface Scenario {
  readonly steps: readonly Step[];
  /** A commit follows each batch. */
  readonly batches: readonly (readonly Input[])[];
}

const allOperators = Object.keys({ ...streamOperators, ...tableOperators });

/** A seed's topology depends on the list of operators. The older regressions were found with this one. */
export const firstOperators =
  `filter mapValues overlap selectKey flatMapValues branch merge repartition
  toStream streamJoin lookUp globalLookUp hopping sliding sessions windowedJoin objectKeys process toTable
  count reduce tableFilter tableMap tableJoin foreignKey regroup suppress`.split(/\s+/);

/** By default, each operator is the first one of a seed. */
export const seedCount = Number(process.env['STREAMS_SEEDS'] ?? allOperators.length);

/** Returns a random topology, and input with late records, tombstones and missing keys. */
export function generateScenario(
  seed: number,
  operators: readonly string[] = allOperators,
): Scenario {
  const random = new SeededRandom(seed);
  const below = (bound: number) => randomBelow(random, bound);
  const pick = (items: readonly string[]) => items[below(items.length)]!;
  // 839 selects the newest of up to eight operands, which makes long chains likely.
  const operand = () => (below(2) === 0 ? 839 : below(840));
  const steps = Array.from(
    { length: 2 + below(5) },
    (_, index): Step => [
      index === 0 ? operators[seed % operators.length]! : pick(operators),
      operand(),
      operand(),
      below(12),
    ],
  );
  let timeMs = 100;
  const record = (topic: string): Input => {
    timeMs += below(4);
    return [
      topic,
      below(15) === 0 ? null : `k${below(3)}`,
      below(8) === 0 ? null : `v${below(100)}`,
      timeMs - (below(5) === 0 ? below(40) : 0),
    ];
  };
  const batch = () => [
    record('g'),
    ...Array.from({ length: 1 + below(16) }, () => record(pick(['s0', 's1', 's1', 't0', 't1']))),
  ];
  return { steps, batches: Array.from({ length: 6 }, batch) };
}
