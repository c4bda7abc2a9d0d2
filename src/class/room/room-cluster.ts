import type { Journal } from './journal.ts';
import type { RoomNews } from './room-news.ts';
import type { RoomParts } from './room-parts.ts';

/** Opens the class's Kafka cluster, and verifies steps on it. */
export class RoomCluster {
  readonly #room: RoomParts;
  readonly #journal: Journal;
  readonly #tell: RoomNews;
  /** The steps that are being verified, as `<learner> <place>`. */
  readonly #verifying = new Set<string>();

  constructor(room: RoomParts, journal: Journal, tell: RoomNews) {
    this.#room = room;
    this.#journal = journal;
    this.#tell = tell;
  }

  async open(): Promise<void> {
    await this.#room.ports.cluster.open(
      () => this.#room.state.learners.all,
      (learner, exceededMb) =>
        this.#room.members.tellLearner(learner, { type: 'disk', exceededMb }),
    );
  }

  /** A cluster that does not start must not keep the class closed. The instructor can try again. */
  async reopen(): Promise<void> {
    try {
      await this.open();
    } catch {
      await this.#journal.record({ type: 'cluster', isOpen: false });
    }
    this.#tell.room();
  }

  /** Marks a step as verified if the class's cluster shows its result. */
  async verify(id: string, place: string): Promise<void> {
    const learner = this.#room.state.learners.get(id);
    const key = `${id} ${place}`;
    if (learner === undefined || learner.verified.includes(place) || this.#verifying.has(key))
      return;
    this.#verifying.add(key);
    try {
      if (!(await this.#room.ports.cluster.verify(learner, place))) return;
      await this.#journal.record({ type: 'verified', learner: id, place });
      this.#tell.about(id);
    } finally {
      this.#verifying.delete(key);
    }
  }
}
