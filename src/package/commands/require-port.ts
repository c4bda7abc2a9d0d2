import { once } from 'node:events';
import { createServer } from 'node:net';
import { StartError } from '../../base/start-error.ts';

/** Rejects with StartError if a server could not listen there. */
export async function requirePort(host: string, port: number, flag = '--port'): Promise<void> {
  const server = createServer();
  await once(server.listen(port, host), 'listening').catch((cause: NodeJS.ErrnoException) => {
    const isTaken = cause.code === 'EADDRINUSE';
    throw new StartError(
      isTaken
        ? `Port ${port} is taken. Choose another one with ${flag}.`
        : `Cannot listen on ${host}:${port}: ${cause.message}`,
      { cause },
    );
  });
  await once(server.close(), 'close');
}
