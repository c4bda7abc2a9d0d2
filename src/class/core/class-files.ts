import { RejectedError } from '../messages/rejected-error.ts';
import { blobsOf } from '../people/learners.ts';
import { RateLimit } from '../people/rate-limit.ts';
import type { StoredBlob } from '../work/work-schemas.ts';
import type { ClassParts } from './class-parts.ts';

/** Rate-limits learners' uploads, and deletes files that are no longer referenced. */
export class ClassFiles {
  readonly #class: ClassParts;
  readonly #limits = new Map<string, RateLimit>();

  constructor(klass: ClassParts) {
    this.#class = klass;
  }

  /**
   * Deletes these files unless a learner still has them. After a merge, two learners have the same. `among` narrows the
   * search to where they can be.
   */
  async dropUnused(blobs: readonly StoredBlob[], among = blobsOf): Promise<void> {
    if (blobs.length === 0) return;
    const unused = new Map(blobs.map((blob) => [blob.id, blob]));
    for (const learner of this.#class.state.learners.all) {
      for (const { id } of among(learner)) unused.delete(id);
    }
    await Promise.all(Array.from(unused.values(), (blob) => this.#class.ports.blobs.delete(blob)));
  }

  /** Limits a learner to 8 MiB of files at once, and then 16 KiB a second. Throws RejectedError. */
  spend(learner: string, bytes: number): void {
    const limit =
      this.#limits.get(learner) ??
      new RateLimit(this.#class.ports.clock, { perSecond: 16_384, burst: 8_388_608 });
    this.#limits.set(learner, limit);
    if (!limit.take(Math.max(4_096, bytes))) throw new RejectedError('too-fast');
  }
}
