import type { ClassNews } from './class-news.ts';
import type { ClassParts } from './class-parts.ts';
import type { Journal } from './journal.ts';

/** Opens the class's Kafka cluster, and verifies steps on it. */
export class ClusterControl {
  readonly #class: ClassParts;
  readonly #journal: Journal;
  readonly #tell: ClassNews;
  /** The steps that are being verified, as `<learner> <place>`. */
  readonly #verifying = new Set<string>();

  constructor(klass: ClassParts, journal: Journal, tell: ClassNews) {
    this.#class = klass;
    this.#journal = journal;
    this.#tell = tell;
  }

  async open(): Promise<void> {
    await this.#class.ports.cluster.open(
      () => this.#class.state.learners.all,
      (learner, exceededMb) =>
        this.#class.members.tellLearner(learner, { type: 'disk', exceededMb }),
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
    const learner = this.#class.state.learners.get(id);
    const key = `${id} ${place}`;
    if (learner === undefined || learner.verified.includes(place) || this.#verifying.has(key))
      return;
    this.#verifying.add(key);
    try {
      if (!(await this.#class.ports.cluster.verify(learner, place))) return;
      await this.#journal.record({ type: 'verified', learner: id, place });
      this.#tell.about(id);
    } finally {
      this.#verifying.delete(key);
    }
  }
}
