import { sleep } from '../../base/scheduler.ts';
import { kafkaView } from '../../course/checker/kafka-view.ts';
import { runOnCluster } from '../../course/model/checks/built-in.ts';
import { verdictOf } from '../../course/model/checks/verdict.ts';
import type { StateCheck } from '../../course/model/state-checks.ts';
import type { Admin } from '../../kafka/client/admin/admin.ts';

/** For all checks of a step together. */
const timeLimitMs = 30_000;

/**
 * Returns whether the cluster passes all checks for this user within the time limit. They are the same read-only
 * functions that the lab runs.
 */
export async function holdsFor(
  admin: Admin,
  user: string,
  checks: readonly StateCheck[],
): Promise<boolean> {
  const cluster = { kafka: kafkaView((use) => use(admin)), me: user };
  const done = new AbortController();
  const timeout = sleep(admin.client.ports.scheduler, timeLimitMs, done.signal);
  try {
    for (const check of checks) {
      const verdict = await Promise.race([runOnCluster(cluster, check).catch(verdictOf), timeout]);
      if (verdict?.outcome !== 'pass') return false;
    }
    return true;
  } finally {
    done.abort();
  }
}
