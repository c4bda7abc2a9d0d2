import type { Finding } from '../../kafka/testing/simulator/theorems/theorem.ts';
import { labelKeyOf } from '../../streams/testing/applications.ts';

/** Checks the foreign-key join of the application `labelled-count`: each word ends with its count and that count's label. */
export class LabelledCounts {
  readonly #counts = new Map<string, number>();
  readonly #labels = new Map<string, string>();
  readonly #joined = new Map<string, string | null>();

  sendWord(word: string): void {
    this.#counts.set(word, (this.#counts.get(word) ?? 0) + 1);
  }

  sendLabel(key: string, label: string): void {
    this.#labels.set(key, label);
  }

  read(word: string, row: string | null): void {
    this.#joined.set(word, row);
  }

  /** The first row that differs from the join of the input. */
  get finding(): Finding | undefined {
    for (const [word, count] of this.#counts) {
      const expected = `${count} ${this.#labels.get(labelKeyOf(count))}`;
      const found = this.#joined.get(word);
      if (found !== expected)
        return {
          theorem: 'LabelledCounts',
          expected: `${word} is ${expected}`,
          found: String(found),
        };
    }
    return undefined;
  }
}
