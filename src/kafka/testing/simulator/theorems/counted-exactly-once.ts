import type { Report } from './theorem.ts';

/**
 * Theorem: a WordCount with `exactly_once_v2` writes each count of a word exactly once and in order: 1, 2, 3
 * and so on, up to the number of times that the word was sent. Failures do not change this.
 */
export class CountedExactlyOnce {
  readonly #report: Report;
  readonly #sent = new Map<string, number>();
  readonly #counts = new Map<string, number[]>();

  constructor(report: Report) {
    this.#report = report;
  }

  send(word: string): void {
    this.#sent.set(word, (this.#sent.get(word) ?? 0) + 1);
  }

  read(word: string, count: number): void {
    const counts = this.#counts.get(word) ?? [];
    counts.push(count);
    this.#counts.set(word, counts);
  }

  get sentCount(): number {
    return [...this.#sent.values()].reduce((sum, count) => sum + count, 0);
  }

  /** How many more counts than words there are. */
  get duplicateCount(): number {
    const read = [...this.#counts.values()].reduce((sum, { length }) => sum + length, 0);
    return read - this.sentCount;
  }

  /** Whether the last count of each word has been written. */
  get isComplete(): boolean {
    return [...this.#sent].every(([word, count]) => this.#counts.get(word)?.includes(count));
  }

  check(): void {
    for (const [word, sent] of this.#sent) {
      const found = this.#counts.get(word) ?? [];
      const wrongAt = found.findIndex((count, index) => count !== index + 1);
      if (wrongAt < 0 && found.length === sent) continue;
      const at = wrongAt < 0 ? found.length : wrongAt;
      this.#report({
        theorem: 'CountedExactlyOnce',
        expected: `${word} is counted from 1 to ${sent}`,
        found: `after ${at} comes ${found[at] ?? 'nothing'}`,
      });
      return;
    }
  }
}
