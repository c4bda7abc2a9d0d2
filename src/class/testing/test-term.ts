import { VirtualClock } from '../../base/host/virtual/virtual-clock.ts';
import type { Grade } from '../grades/grade.ts';
import type { LearnerMessage } from '../messages/client-messages.ts';
import type { LearnerView } from '../messages/server-messages.ts';
import type { Assignment } from '../work/work-schemas.ts';
import { lesson, MemoryBlobs, MemoryLog, type TestBrowser, TestClass } from './test-classroom.ts';

export const hourMs = 3_600_000;
export const dayMs = 24 * hourMs;
export const filesWith = (text: string) => ({ worker1: { '/home/learner/a.ts': text } });

/** Ada (1) and Bo (2) in a class that can restart, with an assignment of steps `a` and `b` that is due in a day. */
export class TestTerm {
  readonly clock = new VirtualClock();
  log = new MemoryLog();
  blobs = new MemoryBlobs();
  klass!: TestClass;
  instructor!: TestBrowser;
  readonly assignment: Assignment = {
    id: 'a1',
    title: 'Lab',
    steps: [`${lesson}#a`, `${lesson}#b`],
    points: 20,
    dueAtMs: this.clock.nowMs() + dayMs,
    latePercent: 20,
    countsHelped: false,
  };
  #starts = 0;

  /** Without `terms`, nothing is assigned yet. */
  static async open(terms?: Partial<Assignment>): Promise<TestTerm> {
    const term = new TestTerm();
    await term.start();
    const people = [
      { id: '1', name: 'Ada' },
      { id: '2', name: 'Bo' },
    ];
    await term.instructor.ask({ type: 'enrol', people });
    if (terms) await term.assign(terms);
    return term;
  }

  /** Starts the server. An earlier one has crashed, so it has not been closed. */
  async start(): Promise<void> {
    this.#starts += 1;
    const { log, clock, blobs } = this;
    const options = { retentionMs: Number.POSITIVE_INFINITY };
    this.klass = await TestClass.open(log, options, clock, { blobs, seed: this.#starts });
    this.instructor = await this.klass.teach();
  }

  assign(terms: Partial<Assignment> = {}): Promise<unknown> {
    return this.instructor.ask({ type: 'assign', assignment: { ...this.assignment, ...terms } });
  }

  async view(name: string): Promise<LearnerView> {
    const page = await this.klass.teach();
    page.disconnect();
    const learner = page.last('teaching')?.learners.find((each) => each.name === name);
    if (learner === undefined) throw new Error(`the class has no ${name}`);
    return learner;
  }

  async grade(name = 'Ada'): Promise<Grade | undefined> {
    return (await this.view(name)).grades[0];
  }

  work(name = 'Ada'): { readonly learner: string; readonly assignment: string } {
    return { learner: this.instructor.idOf(name), assignment: this.assignment.id };
  }

  async signIn(name = 'Ada'): Promise<TestBrowser> {
    const browser = this.klass.browser();
    await browser.say({ type: 'sign-in', code: (await this.view(name)).personalCode });
    return browser;
  }

  async pass(
    step: string,
    more: Pick<Extract<LearnerMessage, { readonly type: 'checked' }>, 'stamp' | 'isAided'> = {},
    name = 'Ada',
  ): Promise<void> {
    await (await this.signIn(name)).say({
      type: 'checked',
      lesson,
      step,
      passed: true,
      found: '',
      ...more,
    });
  }

  async submit(text: string, base?: string | null): Promise<unknown> {
    const files = { [lesson]: filesWith(text) };
    return await (await this.signIn()).ask({ type: 'hand-in', assignment: 'a1', base, files });
  }

  /** Continues in a new class that is restored from a backup of this one. */
  async restoreElsewhere(): Promise<void> {
    const text = String(await this.instructor.ask({ type: 'back-up' }));
    [this.log, this.blobs] = [new MemoryLog(), new MemoryBlobs()];
    // The restored files get other ids.
    await this.blobs.put('{}');
    await this.start();
    await (await this.klass.own()).ask({ type: 'restore-backup', text });
    this.instructor = await this.klass.teach();
  }
}
