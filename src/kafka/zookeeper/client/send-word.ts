import type { SocketAddress } from '../../../base/network.ts';
import { utf8 } from '../wire/jute.ts';
import type { ZooKeeperClientPorts } from './zookeeper-client.ts';

const TIMEOUT_MS = 2000;
const CHARACTERS_MAX = 1_000_000;

/** Sends a four-letter word such as `srvr` and returns the response. Returns '' if the server cannot be reached. */
export async function sendWord(
  { network, scheduler }: ZooKeeperClientPorts,
  server: SocketAddress,
  word: string,
): Promise<string> {
  const connection = await network
    .connect(server, { timeoutMs: TIMEOUT_MS })
    .catch(() => undefined);
  if (connection === undefined) return '';
  const timer = scheduler.after(TIMEOUT_MS, () => connection.dispose());
  const decoder = new TextDecoder();
  let text = '';
  return await new Promise((resolve) => {
    connection.start({
      onData(chunk) {
        text += decoder.decode(chunk, { stream: true });
        if (CHARACTERS_MAX < text.length) connection.dispose();
      },
      onEnd: () => connection.dispose(),
      onClose() {
        timer.dispose();
        resolve(text);
      },
    });
    connection.write([utf8(word)]);
  });
}
