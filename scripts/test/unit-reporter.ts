import type { Reporter, TestModule, Vitest } from 'vitest/node';
import { noteEnd } from './units.mjs';

/** Notes each file as soon as it has ended, so that an interrupted run counts too. */
// biome-ignore lint/style/noDefaultExport: Vitest loads a reporter by its default export.
export default class UnitReporter implements Reporter {
  /** Vitest would print every file that is left out. */
  onInit({ config, logger }: Vitest): void {
    if (config.passWithNoTests)
      logger.printNoTestFound = () =>
        logger.log('Nothing to run: each file has passed already, or belongs to another shard.');
  }

  onTestModuleEnd(file: TestModule): void {
    const { collectDuration, duration } = file.diagnostic();
    const skipped = [...file.children.allTests('skipped')];
    noteEnd(file.relativeModuleId, {
      seconds: (collectDuration + duration) / 1000,
      hasPassed: file.state() === 'passed' && skipped.length === 0,
    });
  }
}
