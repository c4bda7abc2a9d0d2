// Records what Kafka Streams 3.8.0 does with the Java programs that the translator is tested with.

import { writeFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import {
  deprecatedPrograms,
  failureClaims,
  lateRows,
} from '../../src/lab/java/testing/comparisons.ts';
import { editRows, edits } from '../../src/lab/java/testing/edits.ts';
import { createMutants, mutantRows } from '../../src/lab/java/testing/mutants.ts';
import { programs } from '../../src/lab/java/testing/programs.ts';
import { outputsOnJvm } from '../../src/lab/java/testing/random-programs.ts';
import { recordVerdicts } from '../../src/lab/java/testing/recordings.ts';
import { runJava } from '../../src/lab/java/testing/run-java.ts';

const recorders = {
  samples() {
    const results = runJava(Object.values(programs));
    const lines = Object.keys(programs).map((name, i) => `${JSON.stringify([name, results[i]])}\n`);
    writeFileSync(
      new URL('../../src/lab/java/testdata/results-3.8.0.jsonl', import.meta.url),
      lines.join(''),
    );
  },
  edits: () => recordVerdicts('edits', [...edits.values()], editRows),
  comparisons: () =>
    recordVerdicts(
      'comparisons',
      [...deprecatedPrograms.map(([, java]) => java), ...failureClaims.map(([, , java]) => java)],
      lateRows,
    ),
  seeds() {
    const outputs = outputsOnJvm(Array.from({ length: 40 }, (_, seed) => seed));
    writeFileSync(
      new URL('../../src/lab/java/testdata/seeds-25.json.gz', import.meta.url),
      gzipSync(JSON.stringify(outputs)),
    );
  },
  mutants: async () => recordVerdicts('mutants', await createMutants(), mutantRows),
};

for (const [name, record] of Object.entries(recorders)) {
  if (process.argv.length > 2 && !process.argv.includes(name)) continue;
  await record();
  console.log(`${name} recorded`);
}
