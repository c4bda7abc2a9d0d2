import { expect, onTestFinished, test } from 'vitest';
import { ClassPages, click, launchClassBrowser } from '../../class/testing/class-pages.ts';
import { doUnaided, pressInStep } from '../../testing/browser/step-buttons.ts';

test('a step that has passed in Java is re-checked in Java, after a switch back to TypeScript', async () => {
  const browser = await launchClassBrowser();
  onTestFinished(() => browser.close());
  const pages = await ClassPages.start(browser);
  const owner = await pages.teach();
  await click(owner, 'Assignments', 'New assignment');
  await owner.getByLabel('Title').fill('HW1');
  await owner.getByLabel('WordCount with the Processor API').check();
  const ticks = owner.locator('.teach-steps input:checked');
  await ticks.nth(1).waitFor();
  for (const step of [5, 4, 2, 1]) await ticks.nth(step).click();
  await click(owner, 'Save');

  const ada = await pages.join('Ada', '04-streams/04-wordcount-processor');
  const choose = async (name: string) => {
    await ada.getByRole('button', { name, exact: true }).click();
    await ada.waitForURL(({ search }) => search === `?code=${name.toLowerCase()}`);
    await ada.getByRole('button', { name, pressed: true }).waitFor();
    await ada.evaluate('lab.start()');
  };
  await choose('Java');
  await doUnaided(ada, 'types');
  await pressInStep(ada.locator('#types lesson-step'), 'check');
  await ada.locator('#types lesson-step[data-passed]').waitFor();
  await choose('TypeScript');
  const { stdout } = await ada.evaluate('lab.exec("cd ~/wordcount; grep -l reportTopic Word*")');
  expect(stdout).toBe('WordCountProcessor.java\n');

  await click(ada, 'Assignments', 'Submit');
  const receipt = await ada.getByText('Submission received.').textContent();
  expect(receipt).toContain('WordCountProcessor.java');
  expect(receipt).not.toContain('.json');
  await owner.getByText('1 of 1 submitted').waitFor();
  await click(owner, 'Re-check all');
  await owner.getByRole('row', { name: /Ada.*re-checked/ }).waitFor();
});
