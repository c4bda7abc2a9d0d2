// `npm run surface` adds new exports, commands, flags and ids to the lists that must not shrink.
import { addNewEntries, parts } from '../../src/package/testing/surface/surface.ts';

for (const part of Object.keys(parts)) {
  for (const entry of await addNewEntries(part)) process.stdout.write(`${part}: ${entry}\n`);
}
