import type { Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { openSite, type SiteUnderTest } from '../../testing/browser/open-site.ts';
import { go, untilFocused } from '../../testing/browser/tab-stops.ts';

let site: SiteUnderTest;

beforeAll(async () => {
  site = await openSite();
});
afterAll(() => site.close());

/** Sends nothing but keys, and never uses Show me. */
class Learner {
  readonly page: Page;
  #stepIndex = 0;

  constructor(page: Page) {
    this.page = page;
  }

  get step() {
    return this.page.locator('section.step').nth(this.#stepIndex);
  }

  async press(target: Locator) {
    const { keyboard } = this.page;
    if (await this.page.locator('[data-lab-panel]:focus-within').count())
      await keyboard.press('F2');
    const position = await target.evaluate((it) =>
      it.compareDocumentPosition(document.activeElement),
    );
    if (position !== 0) await go(this.page, target, position & 4 ? 'Shift+Tab' : 'Tab');
    await keyboard.press('Enter');
  }

  /** Runs the step's unfolded commands from `start` to before `end`. */
  async run(start = 0, end?: number) {
    const commands = await this.step.locator('lab-command:not(details *)').all();
    for (const command of commands.slice(start, end)) {
      await this.press(command.locator('[data-action="run"]'));
      const isLimited = (await command.locator('code').textContent()).includes('--max-messages');
      const isEndless = !isLimited && (await command.getAttribute('data-terminal')) !== '1';
      const state = isEndless ? ':not([data-state=waiting])' : '[data-state=passed]';
      await command.locator(`.run-badge${state}`).waitFor({ timeout: 150_000 });
    }
  }

  /** Goes from the text to a pane's tab, and into the pane. */
  async enter(name: string | RegExp) {
    const { page } = this;
    if (!(await page.locator('[data-lab-panel]:focus-within').count()))
      await page.keyboard.press('F2');
    const tab = page.getByRole('tab', { name }).first();
    const group = page.locator('.dv-groupview', { has: tab });
    if (!(await group.locator(':focus').count())) await page.keyboard.press('F6');
    if (!(await group.locator('.dv-tab:focus').count()))
      await go(page, group.locator('.dv-tab:focus'), 'Shift+Tab');
    await page.keyboard.press('Home');
    if (!(await tab.and(page.locator(':focus')).count())) await go(page, tab, 'ArrowRight');
    await page.keyboard.press('Enter');
    const input = group.locator(':is(.cm-content, .xterm textarea):focus');
    if (!(await input.count())) await go(page, input);
  }

  async type(terminal: string, ...lines: string[]) {
    await this.enter(terminal);
    await this.page.keyboard.type(`${lines.join(' && ')}\n`);
  }

  async open(file = 0) {
    const link = this.step.locator('lab-file').nth(file);
    const name = await link.evaluate(({ dataset }) => `${dataset.machine}:${dataset.path}`);
    await this.press(link.locator('button'));
    await untilFocused(this.page.getByRole('textbox', { name }));
  }

  /** Finds each text in the editor, replaces it and the rest of its line, and saves. */
  async edit(changes: Record<string, string>) {
    const { keyboard } = this.page;
    for (const [found, typed] of Object.entries(changes)) {
      for (const key of ['Control+Home', 'Control+f']) await keyboard.press(key);
      await keyboard.type(`${found}\n`);
      for (const key of ['Escape', 'ArrowLeft', 'Shift+End', 'Shift+End', 'Delete'])
        await keyboard.press(key);
      await keyboard.insertText(typed);
    }
    await keyboard.press('Control+s');
  }

  /** Presses Check unless the step passes by itself. */
  async pass() {
    const passed = this.step.locator('lesson-step[data-passed]');
    await passed.waitFor({ state: 'attached', timeout: 40_000 }).catch(async () => {
      await this.press(this.step.locator('[data-action="check"]'));
      await passed.waitFor({ state: 'attached' });
    });
    this.#stepIndex += 1;
  }

  async follow(steps = 1) {
    for (let done = 0; done < steps; done += 1) {
      await this.run();
      await this.pass();
    }
  }
}

const server = '--bootstrap-server worker1:9092';
const create = `kafka-topics.sh ${server} --create --topic`;
const onEach = (text: string) => [1, 2, 3].map((id) => text.replaceAll('N', `${id}`)).join(',');
const settings = (...lines: string[]) =>
  Object.fromEntries(lines.map((line) => [line.replace(/=.*/, '='), line.replace('#', '')]));

const lessons: Record<string, (learner: Learner) => Promise<void>> = {
  async '01-performance/01-first-run'(learner) {
    await learner.follow(4);
    await learner.press(learner.step.locator('[data-action="check"]'));
    await learner.type(
      'worker1',
      `${create} photos --partitions 2`,
      'kafka-producer-perf-test.sh --topic photos --num-records 2000 --record-size 4096 --throughput 200 --producer-props bootstrap.servers=worker1:9092',
    );
    await learner.pass();
  },

  async '02-monitoring/01-efak'(learner) {
    const { page } = learner;
    await learner.follow();
    await learner.open();
    await learner.edit(
      settings(
        '#efak.kafka.cluster.alias=cluster1',
        `#cluster1.efak.bootstrap.servers=${onEach('workerN:9092')}`,
      ),
    );
    await learner.follow(2);
    await learner.run();
    await learner.press(learner.step.locator('lab-page button'));
    const efak = page.frameLocator('.preview iframe');
    await efak.getByLabel('Name').waitFor();
    if (!(await efak.locator('input:focus').count())) await go(page, efak.getByLabel('Name'));
    await page.keyboard.type('admin');
    await page.keyboard.press('Tab');
    await page.keyboard.type('123456\n');
    await efak.getByText('3 of 3 brokers active').waitFor();
    await page.keyboard.press('F2');
    await untilFocused(page.locator('main *'));
    await learner.pass();
    await learner.follow();
    await learner.run(0, 1);
    await learner.open();
    await learner.edit(
      settings(`#cluster1.efak.metrics.urls=${onEach('http://workerN:9404/metrics')}`),
    );
    await learner.run(1);
    await learner.pass();
    await learner.press(learner.step.locator('[data-action="check"]'));
    await learner.type(
      'Tools',
      `for g in audit billing; do kafka-console-consumer.sh ${server} --topic orders --group $g --from-beginning --timeout-ms 8000 >> /tmp/$g.txt; done`,
    );
    await learner.pass();
  },

  async '03-kraft/02-three-nodes'(learner) {
    const ofNode = (id: number) => [
      `node.id=${id}`,
      `advertised.listeners=PLAINTEXT://worker${id}:9092`,
    ];
    await learner.open();
    await learner.edit(
      settings(
        ...ofNode(1),
        `controller.quorum.voters=${onEach('N@workerN:9093')}`,
        'log.dirs=/data/kafka',
        'num.partitions=3',
        'offsets.topic.replication.factor=3',
        'transaction.state.log.replication.factor=3',
        'transaction.state.log.min.isr=2',
      ),
    );
    await learner.run(0, 2);
    for (const id of [2, 3]) {
      await learner.open(id - 1);
      await learner.edit(settings(...ofNode(id)));
    }
    await learner.pass();
    await learner.follow(2);
    await learner.press(learner.step.locator('[data-action="check"]'));
    await learner.type(/^worker1/, `${create} orders --partitions 3 --replication-factor 3`);
    await learner.pass();
    await learner.follow();
    await learner.press(learner.step.locator('[data-action="check"]'));
    await learner.type(
      /^worker1/,
      `${create} contracts --replication-factor 3`,
      `echo signed | kafka-console-producer.sh ${server} --topic contracts`,
    );
    await learner.pass();
  },

  async '04-streams/02-wordcount-dsl'(learner) {
    const change = async (changes: Record<string, string>) => {
      await learner.enter('WordCount.ts');
      await learner.edit(changes);
      await learner.follow();
    };
    await learner.follow(2);
    await change({ '.filter(': ';' });
    await change({
      'Produced,': 'Materialized, Produced, Serdes, StreamsBuilder,',
      '.count(': ".count(Materialized.as('counts'))",
    });
    await change({ "'statestore.": '// cached' });
    await change({
      '// cached': "'statestore.cache.max.bytes': 0,",
      ".to('": ".mapValues((count) => count + ' times').to('countsAsText');",
    });
    await learner.follow();
    await change({ 'line.toLowerCase': "(line ?? '').toLowerCase()" });
  },
};

describe.each([1, 2])('at %i00 % zoom', (zoom) => {
  test.each(Object.keys(lessons))(
    '%s is finished by keyboard',
    { timeout: 600_000 },
    async (id) => {
      const viewport = { width: 1366 / zoom, height: 650 / zoom };
      const { page, context } = await site.open(`/en/${id}/`, {
        viewport,
        reducedMotion: 'reduce',
      });
      onTestFinished(() => context.close());
      await lessons[id](new Learner(page));
      expect(await page.locator('lesson-step:not([data-passed])').count()).toBe(0);
    },
  );
});
