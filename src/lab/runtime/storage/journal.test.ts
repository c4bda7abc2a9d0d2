import { crc32 } from 'node:zlib';
import * as fc from 'fast-check';
import { expect, test, vi } from 'vitest';
import { quotaError } from '../../testing/memory-blocks.ts';
import { MemoryBrowser } from '../../testing/memory-browser.ts';
import type { LabManifest } from '../kernel/lab-store.ts';
import { readManifest } from '../migrations/manifests.ts';
import { Checkpoints } from './checkpoints.ts';
import { listSavedTopics } from './saved-topics.ts';

const logs = ['a', 'b'].map((topic) => `/data/${topic}-0/00000000000000000000.log`);
const filled = (length, value) => new Uint8Array(length).fill(value);

async function contentOf({ files }) {
  const paths = files.walk('/data').flatMap(([path, { kind }]) => (kind === 'file' ? path : []));
  return Promise.all(paths.sort().map(async (path) => `${path} ${crc32(await files.read(path))}`));
}

async function savedLab() {
  const browser = new MemoryBrowser();
  const tab = await browser.open();
  tab.kernel.machine('worker1').logDirs.add('/data');
  for (const path of logs) tab.files.write(path, filled(300_000, 1));
  await tab.saver.saveNow();
  return { browser, tab };
}

test('appended records are acknowledged without a save, and come back after a crash', async () => {
  const { browser, tab } = await savedLab();
  const save = vi.spyOn(tab.session, 'save');
  for (const value of [2, 3, 4]) {
    for (const path of logs) tab.files.append(path, filled(70_000, value));
    expect(await tab.saver.saveServers()).toEqual([]);
  }
  expect(save).not.toHaveBeenCalled();
  const next = await browser.open();
  expect(await contentOf(next)).toEqual(await contentOf(tab));
  // The first tab has lost its lease.
  tab.files.append(logs[0], filled(1, 5));
  expect(await tab.saver.saveServers()).toBeUndefined();
});

test('whatever has changed, a lab opens as it was at its last acknowledgement', async () => {
  const edit = (change) => (tab, path, size, value) => {
    const node = tab.files.open(path);
    change(node.body, Math.max(0, node.body.sizeBytes - size), value);
    tab.files.wrote({ node, path, writer: 'learner' });
    tab.files.close(node);
  };
  const changes = {
    append: (tab, path, size, value) => tab.files.append(path, filled(size, value)),
    appendMuch: (tab, path, size, value) => tab.files.append(path, filled(30 * size, value)),
    cut: edit((body, at) => body.truncate(at)),
    overwrite: edit((body, at, value) => body.write(at, filled(9, value))),
    replace: (tab, path, size, value) => tab.files.write(path, filled(size, value)),
    create: (tab, path, size, value) => tab.files.write(`${path}.${value}`, filled(size, value)),
    acknowledge: (tab) => tab.saver.saveServers(),
    save: (tab) => tab.saver.saveNow(),
    failOnce(tab) {
      const { append } = Object.getPrototypeOf(tab.session);
      vi.spyOn(tab.session, 'append').mockImplementationOnce((...call) =>
        append.apply(tab.session, call).then(() => Promise.reject(quotaError())),
      );
    },
  };
  const kinds = [...Object.keys(changes), 'append', 'append', 'acknowledge', 'acknowledge'];
  const change = fc.tuple(fc.constantFrom(...kinds), fc.constantFrom(...logs), fc.nat(150_000));
  const lives = fc.array(fc.array(change, { maxLength: 8 }), { minLength: 2, maxLength: 2 });
  const property = fc.asyncProperty(lives, async (all) => {
    let { browser, tab } = await savedLab();
    for (const life of all) {
      for (const [at, [kind, path, size]] of life.entries())
        await changes[kind](tab, path, size, at + 2);
      expect(await tab.saver.saveServers()).toEqual([]);
      const acknowledged = await contentOf(tab);
      tab.session.end();
      tab = await browser.open();
      expect(await contentOf(tab)).toEqual(acknowledged);
      await tab.saver.saveNow();
    }
    tab.session.end();
    await browser.labs.tidy();
    await browser.labs.remove('lesson');
    expect(browser.pageCount).toBe(0);
  });
  await fc.assert(property, { seed: 147, numRuns: 40 });
});

test('a checkpoint copies only the save, and a lab with a journal is not emptied', async () => {
  const { browser, tab } = await savedLab();
  const pages = browser.pageCount;
  tab.files.append(logs[0], filled(9, 2));
  await tab.saver.saveServers();
  await new Checkpoints(browser.storage).take('lesson', { kind: 'own', details: 0 });
  expect(browser.pageCount).toBe(2 * pages + 1);
  tab.session.end();
  await browser.labs.tidy();
  expect(await listSavedTopics(browser.storage)).toEqual([]);
  const next = await browser.open();
  await next.saver.saveNow();
  next.session.end();
  await browser.labs.tidy();
  expect(await listSavedTopics(browser.storage)).toHaveLength(2);
});

/** Release 0.11.0 passes the row to `readManifest`, both to open a lab and to empty its topics. */
test('a release without journals cannot read a lab until a save has ended its journal', async () => {
  const { browser, tab } = await savedLab();
  const readAsIn0110 = (): LabManifest => readManifest(browser.manifest()!);
  for (const value of [2, 3]) {
    tab.files.append(logs[0], filled(9, value));
    await tab.saver.saveServers();
    expect(readAsIn0110).toThrow(TypeError);
  }
  const next = await browser.open();
  expect(await contentOf(next)).toEqual(await contentOf(tab));
  await next.saver.saveNow();
  expect(readAsIn0110().machines).toHaveProperty('worker1');
});
