import { afterAll, beforeAll, expect, test } from 'vitest';
import { type OpenPage, openSite, type SiteUnderTest } from '../../testing/browser/open-site.ts';

let site: SiteUnderTest;
let opened: OpenPage;

/** Opens the lesson that starts with three empty machines, with the network off. */
beforeAll(async () => {
  site = await openSite({ worksOffline: true });
  opened = await site.open('/en/03-kraft/02-three-nodes/');
  const ready = { state: 'attached', timeout: 90_000 } as const;
  await opened.page.waitForSelector('html[data-offline="ready"]', ready);
  await opened.context.setOffline(true);
  await opened.page.evaluate('lab.start()');
}, 120_000);
afterAll(async () => {
  await opened?.context.close();
  await site?.close();
});

interface Answer {
  readonly exitCode: number;
  readonly stdout: string;
}

function exec(command: string): Promise<Answer> {
  return opened.page.evaluate(`lab.exec(${JSON.stringify(command)})`);
}

const addresses = 'worker1:9092,worker2:9092,worker3:9092';
const describeQuorum = `kafka-metadata-quorum.sh --bootstrap-server ${addresses} describe --status`;

function numberAfter(label: string, text: string): number {
  return Number(new RegExp(`^${label}:\\s+(\\d+)`, 'm').exec(text)?.[1]);
}

test('three empty machines become a cluster offline, which outlasts a kill and a cut', async () => {
  for (const step of ['configure', 'format', 'start', 'topic', 'records']) {
    await opened.page.evaluate(`lab.solve('${step}')`);
    expect(await opened.page.evaluate(`lab.check('${step}')`)).toMatchObject({ passed: true });
  }

  // The killed active controller gets a successor, and comes back.
  const before = (await exec(describeQuorum)).stdout;
  const leader = numberAfter('LeaderId', before);
  expect((await exec(`lab kill worker${leader}`)).stdout).toMatch(
    /^worker\d: Kafka \(pid \d+\) killed\n$/,
  );
  const after = (await exec(describeQuorum)).stdout;
  expect(numberAfter('LeaderId', after)).not.toBe(leader);
  expect(numberAfter('LeaderEpoch', after)).toBeGreaterThan(numberAfter('LeaderEpoch', before));
  expect((await exec(`lab start worker${leader}`)).stdout).toContain('started with');
  await expect
    .poll(async () => (await exec('lab status')).stdout.match(/Kafka \d+/g))
    .toHaveLength(3);

  // A machine that is cut off can be reached again after `lab heal`.
  expect((await exec('lab cut worker3')).stdout).toContain('worker3');
  expect((await exec('ssh worker3 hostname')).exitCode).toBe(255);
  await exec('lab heal');
  expect((await exec('ssh worker3 hostname')).stdout).toBe('worker3\n');

  // A command of the text opens a second terminal.
  const second = { machine: 'worker1', terminal: 2, command: 'echo in-the-second > ~/second' };
  await opened.page.evaluate(
    `lab.runInTerminal(${JSON.stringify({ ...second, interrupt: false })})`,
  );
  await expect.poll(async () => (await exec('cat ~/second')).stdout).toBe('in-the-second\n');
});
