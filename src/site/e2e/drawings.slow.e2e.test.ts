import { afterAll, beforeAll, expect, test } from 'vitest';
import { problemsOf } from '../../testing/browser/axe-problems.ts';
import { openSite, type SiteUnderTest } from '../../testing/browser/open-site.ts';
import { fill } from '../../ui/translate.ts';
import { en } from '../i18n/en/lesson.ts';

const lesson = '/zh/04-streams/05-windows/';
const server = '--bootstrap-server worker1:9092';
const slowly = { timeout: 60_000 };
let site: SiteUnderTest;

beforeAll(async () => {
  site = await openSite();
});
afterAll(() => site.close());

test('a reader without scripts sees the still picture, marked as an illustration', async () => {
  const viewport = { width: 390, height: 700 };
  const { page, context } = await site.open(lesson, { viewport, javaScriptEnabled: false });
  expect(await page.locator('.sketch figcaption').textContent()).toMatch(/^示意图/);
  const { x, width } = (await page.locator('.sketch [data-look="alert"]').first().boundingBox())!;
  expect(x + width).toBeLessThan(viewport.width);
  await context.close();
});

test('each live drawing shows the cluster, and waits for a perf test', async () => {
  const viewport = { width: 1366, height: 650 };
  const { page, context, errors } = await site.open(`${site.insecureOrigin}${lesson}#late`, {
    viewport,
  });
  const exec = (command: string) => page.evaluate(`lab.exec(${JSON.stringify(command)})`);
  const shows = async (pane: string, text: RegExp) => {
    await page.evaluate(`lab.showPane('${pane}')`);
    await expect
      .poll(() => page.locator(`[data-pane="${pane}"]`).textContent(), slowly)
      .toMatch(text);
  };
  await page.evaluate('lab.start()');
  await page.evaluate('lab.catchUp("grace")');
  await shows('windows:sales', /10:00:55 tea ✕ \(迟到，被丢弃\)/);
  await shows('group:sales', /Stable · 1 个成员.*已提交 5 · 积压 0/);
  await page.evaluate(
    `lab.perform('grace', [{ restart: 'node ~/sales/Sales.ts', terminal: 'program' }])`,
  );
  await shows('windows:sales', /只画程序本次启动以来的记录/);
  await shows('replicas:sales', /高水位 5 · ISR 1/);
  await shows('segments:sales', /1 个日志段.*10:00:55 tea/);
  await shows('transactions:sales', /LSO 5 · 高水位 5/);
  await shows('table:homes', /创建主题 homes 后/);
  const keyed = '--property parse.key=true --property key.separator=,';
  await exec(
    `printf '李雷,北京\\n李雷,<b>上海</b>\\n' | kafka-console-producer.sh ${server} --topic homes ${keyed}`,
  );
  await shows('table:homes', /北京 \(已被覆盖\).*1 行李雷 <b>上海<\/b>/);
  expect(await problemsOf(page)).toEqual([]);

  const options = '--topic load --num-records 9000 --record-size 10 --throughput 10';
  await exec(
    `kafka-producer-perf-test.sh ${options} --producer-props bootstrap.servers=worker1:9092 > /tmp/load.log 2>&1 & echo $! > ~/pid`,
  );
  try {
    await shows('table:homes', /压测期间暂停刷新/);
    await shows('topic:homes', /压测期间暂停刷新/);
  } catch (cause) {
    const { stdout } = await exec('jps; cat /tmp/load.log');
    throw new Error(`A pane has not paused. Processes and the perf test’s output:\n${stdout}`, {
      cause,
    });
  }
  await exec('kill -9 $(cat ~/pid)');
  await shows('topic:homes', /^分区 0.*上海/);
  await shows('table:homes', /^流/);
  // On plain http, the browser also says that it ignores this header.
  expect(errors.filter((error) => !error.includes('Cross-Origin-Opener-Policy'))).toEqual([]);
  await context.close();
});

test('the topic’s pane has the leaders, records, ends and lag that the tools print', async () => {
  const { page, context } = await site.open('/en/00-start/05-replicas/');
  const tool = async (name: string, options: string, input = 'true'): Promise<string> => {
    const line = JSON.stringify(`${input} | kafka-${name}.sh ${server} ${options}`);
    return await page.evaluate(`lab.exec(${line}).then(({ stdout }) => stdout)`);
  };
  const rows = async (name: string, options: string, row: RegExp) =>
    [...(await tool(name, options)).matchAll(row)].map(([, ...fields]) => fields);
  await tool('topics', '--create --topic shop --partitions 2 --replication-factor 3');
  const keyed = '--topic shop --property parse.key=true --property key.separator=,';
  const send = (count: number) =>
    tool('console-producer', keyed, `seq ${count} | sed 's/.*/k&,v&/'`);
  await send(6);
  await tool('console-consumer', '--topic shop --group till --from-beginning --max-messages 6');
  await send(5);

  const shown = ['partition', 'offset', 'key'].map((part) => `--property print.${part}=true`);
  const records = await rows(
    'console-consumer',
    `--topic shop --from-beginning --max-messages 11 ${shown.join(' ')}`,
    /^Partition:(\d)\tOffset:(\d+)\t(\w+)\t(\w+)$/gm,
  );
  const leaders = await rows('topics', '--describe --topic shop', /Leader: (\d).*Isr: ([\d,]+)/g);
  const groups = await rows(
    'consumer-groups',
    '--describe --group till',
    /^till +shop +(\d) +(\d+) +(\d+) +(\d+)/gm,
  );
  expect([records.length, leaders.length, groups.length]).toEqual([11, 2, 2]);
  const printed = groups.toSorted().map(([partition, committed, end, lag]) => {
    const [leader, isr = ''] = leaders[Number(partition)]!;
    const own = records.filter(([of]) => of === partition);
    return {
      name: fill(en.drawingReplicas, { leader, isr: isr.replaceAll(',', ', ') }),
      cells: [...own.map(([, at, key, value]) => `${at} · ${key}${value}`), end + en.drawingNext],
      unread: Number(lag),
      group: fill(en.drawingGroup, { group: 'till', offset: committed, lag }),
    };
  });

  await page.evaluate("lab.showPane('topic:shop')");
  const drawn = () =>
    page.locator('[data-pane="topic:shop"] .drawing-partition').evaluateAll((partitions) =>
      partitions.map((partition) => ({
        name: partition.querySelector('.drawing-name small')?.textContent,
        cells: [...partition.querySelectorAll('ol li')].map((cell) => cell.textContent),
        unread: partition.querySelectorAll('[data-unread]').length,
        group: partition.querySelector('.drawing-groups')?.textContent,
      })),
    );
  await expect.poll(drawn, slowly).toEqual(printed);
  await context.close();
});
