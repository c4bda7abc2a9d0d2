import { SeededRandom } from '../../../../../base/host/virtual/seeded-random.ts';
import { randomBelow } from '../../../../../base/random.ts';

/** Random choices. The same numbers give the same choices. */
export class Dice {
  readonly #random: SeededRandom;

  constructor(...numbers: readonly number[]) {
    const mix = (seed: number, next: number) => new SeededRandom((seed ^ next) >>> 0).uint32();
    this.#random = new SeededRandom(numbers.reduce(mix, 0));
  }

  below(bound: number): number {
    return randomBelow(this.#random, bound);
  }

  oneIn(bound: number): boolean {
    return this.below(bound) === 0;
  }

  pick<T>(...choices: readonly T[]): T {
    return choices[this.below(choices.length)] as T;
  }

  shuffled<T>(items: readonly T[]): T[] {
    const left = [...items];
    return items.flatMap(() => left.splice(this.below(left.length), 1));
  }

  /** Returns between one and `countMax` different items. */
  some<T>(items: readonly T[], countMax = 2): T[] {
    return this.shuffled(items).slice(0, 1 + this.below(countMax));
  }
}
