import { describeFileSystem } from '../../../base/testing/file-system.ts';
import { describeNetwork } from '../../../base/testing/network.ts';
import { createPortHost } from '../../testing/port-host.ts';

for (const [way, sharesMemory] of [
  ['messages', false],
  ['shared memory', true],
] as const) {
  describeFileSystem(`a process that writes over ${way}`, async () => {
    const host = createPortHost(new Map(), { sharesMemory });
    const { files } = host.openProcess();
    // Only a process that writes much gets a ring.
    files.create('/tmp/much').write(0, [new Uint8Array(300_000)]);
    await files.makeDirectory('/tmp/suite');
    const dispose = () => host.dispose();
    return { files, root: '/tmp/suite', tellsCreateErrorsLate: true, dispose };
  });

  describeNetwork(`two processes of the kernel over ${way}`, () => {
    const host = createPortHost(new Map(), { sharesMemory });
    const server = host.openProcess('worker2').network;
    const client = host.openProcess('worker1').network;
    return { server, client, serverHost: 'worker2', dispose: () => host.dispose() };
  });
}
