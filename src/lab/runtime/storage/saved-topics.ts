// The topics of a lab that is not running, read from its manifest.
import { topicInLogDirs } from '../disk/disk-state.ts';
import { FileBody } from '../disk/file-body.ts';
import { LabDisk, pageBytes } from '../disk/lab-disk.ts';
import { readEndOffsets } from '../kernel/emptied-logs.ts';
import type { LabManifest, SavedFile, SavedMachine } from '../kernel/lab-store.ts';
import { readManifest } from '../migrations/manifests.ts';
import { hasJournal, manifestOf } from './journal.ts';
import { deleteCheckpoints, pageKey, putManifest } from './lab-entries.ts';
import { SavedLabs } from './saved-labs.ts';
import type { LabStorage, LabTables } from './storage-ports.ts';

export interface SavedTopic {
  readonly labId: string;
  /** Names the save that the learner decides about. */
  readonly savedAtMs: number;
  readonly name: string;
  /** Of all replicas. */
  readonly sizeBytes: number;
  /** The lesson fills it with the perf tool's records. */
  readonly isTestTopic: boolean;
}

/** Returns the topics of all labs that no tab runs, largest first. */
export function listSavedTopics({ database }: LabStorage): Promise<readonly SavedTopic[]> {
  return database.transact('readonly', async (tables) => {
    const topics: SavedTopic[] = [];
    for (const { id, checkpoint } of await tables.labs.values()) {
      if (checkpoint !== undefined) continue;
      const manifest = await closedManifest(tables, id);
      if (manifest !== undefined) topics.push(...topicsIn(id, manifest));
    }
    return topics.sort((a, b) => b.sizeBytes - a.sizeBytes);
  });
}

/**
 * Deletes the records of these topics, and keeps their end offsets. Skips a lab that was opened since the listing.
 * Returns the topics that are empty now.
 */
export async function emptySavedTopics(
  storage: LabStorage,
  topics: readonly SavedTopic[],
): Promise<readonly SavedTopic[]> {
  const emptied: SavedTopic[] = [];
  await storage.ballast.drop();
  for (const [labId, own] of Map.groupBy(topics, (topic) => topic.labId)) {
    const empty = () => emptyInLab(storage, labId, own);
    // A smaller manifest needs room too, and a browser counts removed bytes late.
    if (await empty().catch(() => storage.settle().then(empty))) emptied.push(...own);
    await new SavedLabs(storage).removeUnusedPacks();
  }
  await storage.settle();
  return emptied;
}

async function emptyInLab(
  storage: LabStorage,
  labId: string,
  topics: readonly SavedTopic[],
): Promise<boolean> {
  const names = topics.map(({ name }) => name);
  const manifest = await storage.database.transact('readonly', (all) => closedManifest(all, labId));
  if (manifest === undefined || manifest.savedAtMs !== topics[0]?.savedAtMs) return false;
  const machines: Record<string, SavedMachine> = {};
  for (const [name, machine] of Object.entries(manifest.machines)) {
    const gone = topicFiles(machine).filter(({ topic }) => names.includes(topic));
    const opening = gone.map(async ({ path, file }) => ({
      path,
      body: await openFile(storage, labId, file),
    }));
    const ends = await readEndOffsets(await Promise.all(opening));
    const nodes = machine.nodes.filter((node) => !gone.some(({ path }) => path === node.path));
    machines[name] = { ...machine, nodes, endOffsets: { ...ends, ...machine.endOffsets } };
  }
  const freed = [...new Set([...(manifest.freed ?? []), ...names])].sort();
  const tooLarge = manifest.tooLarge.filter((name) => !names.includes(name.replace(/-\d+$/, '')));
  return await storage.database.transact('readwrite', async (tables) => {
    const current = await closedManifest(tables, labId);
    if (JSON.stringify(current) !== JSON.stringify(manifest)) return false;
    // A tab that has opened the lab on a full storage has no session yet.
    tables.leases.put(labId, `freed ${manifest.savedAtMs} ${freed}`);
    await putManifest(tables, labId, { ...manifest, machines, freed, tooLarge });
    // They would still hold the records.
    await deleteCheckpoints(
      tables,
      ({ checkpoint }) => checkpoint.labId === labId && checkpoint.kind === 'step',
    );
    return true;
  });
}

/** A lab with a journal has to be opened first, because its manifest lacks the last records. */
async function closedManifest(tables: LabTables, labId: string): Promise<LabManifest | undefined> {
  const { labs, leases, sessions } = tables;
  const holder = await sessions.get((await leases.get(labId)) ?? '');
  const entry = await labs.get(labId);
  const stored =
    holder === undefined && entry && !hasJournal(entry)
      ? await manifestOf(tables, labId)
      : undefined;
  return stored && readManifest(stored);
}

function topicsIn(labId: string, manifest: LabManifest): readonly SavedTopic[] {
  const { savedAtMs, machines, testTopics } = manifest;
  const byTopic = Map.groupBy(Object.values(machines).flatMap(topicFiles), ({ topic }) => topic);
  return [...byTopic].map(([name, files]) => ({
    labId,
    savedAtMs,
    name,
    sizeBytes: files.reduce((sum, { file }) => sum + file.sizeBytes, 0),
    isTestTopic: testTopics.some((test) =>
      test.endsWith('-') ? name.startsWith(test) : name === test,
    ),
  }));
}

function topicFiles({
  nodes,
  logDirs,
}: SavedMachine): readonly { topic: string; path: string; file: SavedFile }[] {
  return nodes.flatMap(({ path, file }) => {
    const topic = topicInLogDirs(path, logDirs);
    return topic === undefined || file === undefined ? [] : { topic, path, file };
  });
}

/** Opens a saved file on a disk of its own, which never writes to the storage. */
async function openFile(
  { database, packs }: LabStorage,
  labId: string,
  file: SavedFile,
): Promise<FileBody> {
  const store = {
    blocks: { ...packs, free: async () => [] },
    capacityBytes: 0,
    packPrefix: '',
    packBytes: 0,
  };
  const body = new FileBody(new LabDisk({ memoryBytes: file.sizeBytes, store }, () => {}));
  const found = await database.transact('readonly', ({ pages }) =>
    Promise.all(file.pages.map((page) => pages.get(pageKey(labId, file.id, page)))),
  );
  body.adopt(file.extents);
  for (const saved of found) if (saved) body.write(saved.page * pageBytes, saved.bytes);
  body.truncate(file.sizeBytes);
  return body;
}
