import type { Locator, Page } from 'playwright-core';

export interface DryRunPage {
  readonly status: Locator;
  /** Returns the result's rows, such as `tea 2 was 1`. */
  rows(): Promise<readonly string[]>;
  /** Returns the values beside the editor's lines. */
  notes(): Promise<readonly string[]>;
  /** Selects a part of the program, and types over it. */
  edit(from: string, to: string): Promise<void>;
  /** Presses *Run*, and waits for the program's consumer group. Until then, it could still read a later save. */
  start(): Promise<void>;
  /** Types a record's value. */
  type(number: number, value: string): Promise<void>;
}

const untilGroupExists =
  'until kafka-consumer-groups.sh --bootstrap-server worker1:9092 --list | grep -q .; do sleep 0.2; done';

/** Shows the editor and the dry run in a running lab. */
export async function openDryRun(page: Page): Promise<DryRunPage> {
  await page.evaluate('lab.showPane("editor").then(() => lab.showPane("dryrun"))');
  const select = (text: string): string => `{
    const content = [...document.querySelectorAll('.cm-content')].find((each) => each.checkVisibility({ visibilityProperty: true }));
    const { view } = content.cmView ?? content.cmTile;
    const anchor = view.state.doc.toString().indexOf(${JSON.stringify(text)});
    if (anchor < 0) throw new Error('The program lacks this text.');
    view.dispatch({ selection: { anchor, head: anchor + ${text.length} }, scrollIntoView: true });
    view.focus();
  }`;
  return {
    status: page.locator('.dry-run-status'),
    rows: async () =>
      (await page.locator('.dry-run-output li').allTextContents()).map((each) => each.trim()),
    notes: () =>
      page.evaluate(
        "[...document.querySelectorAll('.cm-line[data-note]')].map((each) => each.dataset.note)",
      ),
    async edit(from, to) {
      await page.evaluate(select(from));
      await page.keyboard.insertText(to);
    },
    async start() {
      await page.locator('.program-switch:visible').click();
      await page.evaluate(`lab.exec(${JSON.stringify(untilGroupExists)})`);
    },
    type: (number, value) =>
      page
        .locator('.dry-run-row [name=value]')
        .nth(number - 1)
        .fill(value),
  };
}
