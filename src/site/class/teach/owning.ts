import { signal } from '@preact/signals';
import type { OwnerMessage } from '../../../class/messages/client-messages.ts';
import type { ClassSummary } from '../../../class/messages/server-messages.ts';
import { fill } from '../../../ui/translate.ts';
import { ClassConnection } from '../class-connection.ts';
import { causes } from './causes.ts';
import { teaching } from './teaching.ts';
import { texts } from './texts.ts';

const patienceMs = 600_000;

export function titleOf({ title, room }: ClassSummary): string {
  return title || fill(texts.unnamedClass, { number: room + 1 });
}

/** The classes of the server, for its owner. Each has a connection of its own, because other servers may lead some. */
class Owning {
  readonly classes = signal<Readonly<Record<number, ClassSummary>>>({});
  readonly #classes: { readonly connection: ClassConnection; readonly entered: Promise<void> }[] =
    [];

  /** The open classes other than the one that the page shows. */
  get others(): readonly ClassSummary[] {
    return Object.values(this.classes.value).filter(
      ({ room, isArchived }) => room !== (teaching.room ?? 0) && !isArchived,
    );
  }

  /** Connects the first `count` classes. */
  follow(count: number): void {
    while (this.#classes.length < count) this.#connect(this.#classes.length);
  }

  #connect(room: number): void {
    const { promise: entered, resolve } = Promise.withResolvers<void>();
    const connection = new ClassConnection({
      entry: () => ({ type: 'own', token: teaching.token, room }),
      onLost: () => undefined,
      onMessage: (message) => {
        if (message.type !== 'owning') return;
        this.classes.value = { ...this.classes.value, [room]: message.summary };
        this.follow(message.summary.classCount);
        resolve();
      },
    });
    this.#classes.push({ connection, entered });
  }

  /** Resolves with '' when the server has stored the change, or else with the cause in words. */
  async request(classNumber: number, message: OwnerMessage): Promise<string> {
    const reply = await this.#classes[classNumber]?.connection.request(message, patienceMs);
    return causes[reply?.outcome ?? 'lost'];
  }

  /** Moves a learner of the page's class to another one. Resolves like `request`. */
  async move(learner: string, to: number): Promise<string> {
    const { connection } = this.#classes[teaching.room ?? 0] ?? {};
    const reply = await connection?.request({ type: 'move-out', learner }, patienceMs);
    if (typeof reply?.result !== 'string') return causes[reply?.outcome ?? 'lost'];
    return await this.request(to, { type: 'move-in', text: reply.result });
  }

  /** Adds a class, and sends it its first requests. Resolves like `request`. */
  async add(...first: readonly OwnerMessage[]): Promise<string> {
    const reply = await this.#classes[0]?.connection.request({ type: 'add-class' }, patienceMs);
    if (reply === undefined) return texts.notConfirmed;
    if (typeof reply.result !== 'number') return causes[reply.outcome];
    this.follow(reply.result + 1);
    await this.#classes[reply.result]?.entered;
    for (const message of first) {
      const cause = await this.request(reply.result, message);
      if (cause !== '') return cause;
    }
    return '';
  }
}

export const owning = new Owning();
