import { expect } from 'vitest';
import { type Step, tableOperators, withoutPunctuator } from './operators.ts';
import type { Outputs } from './run-scenario.ts';
import type { Scenario } from './scenario.ts';

// The differences from Java, as far as generated topologies reach them.

type Records = Outputs[string];

/** Java's order of two punctuators that are due together depends on the history of a heap. */
export function withOnePunctuator({ steps, batches }: Scenario): Scenario {
  const first = steps.findIndex(([operator]) => operator === 'process');
  return {
    batches,
    steps: steps.map(([operator, left, right, variant], index) => [
      operator,
      left,
      right,
      operator === 'process' && first < index ? withoutPunctuator : variant,
    ]),
  };
}

/**
 * Checks a step whose records differ from Java's. Returns false if no known difference applies.
 * Later steps get other updates, so they cannot be compared.
 */
export function isKnownDifference(
  steps: readonly Step[],
  index: number,
  { ours, java }: { readonly ours: Records; readonly java: Records },
): boolean {
  const [operator] = steps[index]!;
  if (operator === 'foreignKeyLeft') {
    // Java also joins a moved row with its old foreign key. Ours are the other records.
    expect(isSubsequence(ours, java), 'our records are among those of Java').toBe(true);
    expect(lastValues(ours)).toEqual(lastValues(java));
    return true;
  }
  // While Java's suppress forwards an update, a lookup still finds the value before it.
  const [left, right] = operandsOf(steps, index).map((each) => ancestorsOf(steps, each));
  return (
    ['tableJoin', 'lookUp'].includes(operator) &&
    left!.some((each) => steps[each]![0] === 'suppress' && right!.includes(each))
  );
}

function isSubsequence(part: Records, whole: Records): boolean {
  let found = 0;
  for (const record of whole) if (String(record) === String(part[found])) found += 1;
  return found === part.length;
}

function lastValues(records: Records) {
  return Object.fromEntries(records.map(([key, value]) => [key, value ?? undefined]));
}

const readsTable =
  /^(toStream|objectKeys|table[A-Z]|foreignKey|regroup|suppress|versioned$|transform)/;
const joinsTable = /^(tableJoin|foreignKey|lookUp|graceLookUp)/;
const joinsStream = /^(merge|streamJoin|windowedJoin|cogroup|windowedCogroup)$/;

/** Returns the indexes of the steps that make the two operands. Input topics are undefined. */
function operandsOf(steps: readonly Step[], index: number): readonly (number | undefined)[] {
  const [operator, first, second] = steps[index]!;
  const pick = (isTable: boolean, choice: number) => {
    const made = [...steps.slice(0, index).keys()].filter(
      (each) => steps[each]![0] in tableOperators === isTable,
    );
    return [undefined, undefined, ...made][choice % (2 + made.length)];
  };
  const isJoin = joinsTable.test(operator) || joinsStream.test(operator);
  return [
    pick(readsTable.test(operator), first),
    isJoin ? pick(joinsTable.test(operator), second) : undefined,
  ];
}

/** Includes the step itself. */
function ancestorsOf(steps: readonly Step[], index: number | undefined): readonly number[] {
  if (index === undefined) return [];
  return [index, ...operandsOf(steps, index).flatMap((each) => ancestorsOf(steps, each))];
}
