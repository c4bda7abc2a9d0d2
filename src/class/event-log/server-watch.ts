import type { Disposable } from '../../base/disposable.ts';
import { NetworkError } from '../../base/network.ts';
import type { ClientPorts } from '../../kafka/client/connection/client-ports.ts';

const probeEveryMs = 250;
const probeMsMax = 1_000;

interface Watched {
  /** Returns the addresses of the other servers. */
  servers(): readonly string[];
  /** Called once when a server that has accepted connections refuses them. */
  onDead(url: string): void;
}

/**
 * Notices that the process of another server has died, long before its session in the group times out. Only a refused
 * connection counts. A machine that does not respond may be slow, so the group decides about it.
 */
export function watchServers({ network, scheduler }: ClientPorts, watched: Watched): Disposable {
  const alive = new Set<string>();
  let timer: Disposable | undefined;
  let isDisposed = false;
  const probe = async (url: string) => {
    const [, secure, host = '', port] =
      /^http(s)?:\/\/\[?([^/]*?)\]?(?::(\d+))?(?:\/|$)/.exec(url) ?? [];
    const address = { host, port: Number(port ?? (secure === undefined ? 80 : 443)) };
    try {
      (await network.connect(address, { timeoutMs: probeMsMax })).dispose();
      alive.add(url);
    } catch (error) {
      const isRefused = error instanceof NetworkError && error.code === 'ECONNREFUSED';
      if (isRefused && alive.delete(url) && !isDisposed) watched.onDead(url);
    }
  };
  const probeAll = async () => {
    await Promise.all(watched.servers().map(probe));
    if (!isDisposed) timer = scheduler.after(probeEveryMs, () => void probeAll());
  };
  void probeAll();
  return {
    dispose() {
      isDisposed = true;
      timer?.dispose();
    },
  };
}

/** Returns a server's `group.instance.id`. Kafka allows only these characters. */
export function instanceIdOf(url: string): string {
  return url.replaceAll(/[^a-zA-Z0-9.-]+/g, '-');
}
