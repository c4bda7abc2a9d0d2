/** The output of `lessons:check` for one lesson. Lessons that run side by side print when they end. */
export class LessonReport {
  passed = 0;
  failed = 0;
  #startedAtMs = performance.now();
  /** @type {string[] | undefined} */
  #heldLines;

  /**
   * @param {string} url
   * @param {{ isLive: boolean }} options
   */
  constructor(url, { isLive }) {
    if (!isLive) this.#heldLines = [];
    this.print(url);
  }

  /** @param {string} line */
  print(line) {
    if (this.#heldLines === undefined) console.log(line);
    else this.#heldLines.push(line);
  }

  /**
   * @param {string} name
   * @param {{ problem?: string, durationMs?: number }} proof
   */
  add(name, { problem, durationMs = 0 }) {
    if (problem === undefined) {
      this.passed += 1;
      this.print(`  ok    ${name} (${(durationMs / 1000).toFixed(1)} s)`);
    } else {
      this.failed += 1;
      this.print(`  FAIL  ${name}: ${problem}`);
    }
  }

  end() {
    this.print(`  took ${Math.round((performance.now() - this.#startedAtMs) / 1000)} s`);
    if (this.#heldLines !== undefined) console.log(this.#heldLines.join('\n'));
  }
}
