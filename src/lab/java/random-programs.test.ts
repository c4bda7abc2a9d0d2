import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { localClientPorts } from '../../testing/local-node.ts';
import { randomProgram } from './testing/random-programs.ts';
import { runOnTestJvm } from './testing/test-jvm.ts';

const outputs = JSON.parse(
  gunzipSync(readFileSync(new URL('testdata/seeds-25.json.gz', import.meta.url))),
);

test.each([...outputs.keys()])(
  'the program of seed %i prints what it did on a JVM',
  async (seed) => {
    const java = randomProgram(seed);
    expect((await runOnTestJvm(java, localClientPorts())).stdout, java).toBe(outputs[seed]);
  },
);
