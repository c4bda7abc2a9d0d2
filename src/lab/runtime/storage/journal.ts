// A lab's journal holds what was written after its last save. Its rows are pages of a file that no manifest has, so
// the next manifest deletes them like any page that it does not use. Release 0.11.0 would do that without reading them,
// so the manifest of a lab with a journal is wrapped, and that release fails to open it.
import type { SavedTail } from '../kernel/lab-store.ts';
import { pageKey } from './lab-entries.ts';
import type { LabEntry, LabRows, LabTables, StoredManifest } from './storage-ports.ts';

const journalFile = 0;
/** Chromium stores a value above 64 KiB as a file of its own, which takes twice as long. */
const rowBytesMax = 61_440;

export async function appendToJournal(
  tables: LabTables,
  entry: LabEntry,
  tails: readonly SavedTail[],
): Promise<void> {
  const { labs, manifests, pages } = tables;
  if (!hasJournal(entry)) {
    const beforeJournal = await manifestOf(tables, entry.id);
    if (beforeJournal === undefined) throw new Error('The browser has lost a part of this lab.');
    manifests.put(entry.id, { beforeJournal });
  }
  const keys = [...entry.pages];
  for (const { bytes, ...tail } of tails.flatMap(rowsOf)) {
    const page = keys.length;
    const key = pageKey(entry.id, journalFile, page);
    pages.put(key, { file: journalFile, page, bytes, tail });
    keys.push(key);
  }
  labs.put(entry.id, { ...entry, pages: keys });
}

/** An empty tail still says where its file ends. */
function rowsOf({ file, at, bytes }: SavedTail): readonly SavedTail[] {
  return Array.from({ length: Math.max(1, Math.ceil(bytes.length / rowBytesMax)) }, (_, row) => {
    const from = row * rowBytesMax;
    return { file, at: at + from, bytes: bytes.slice(from, from + rowBytesMax) };
  });
}

/** Returns the manifest of a lab's last save, or of a checkpoint. */
export async function manifestOf(
  { manifests }: LabTables,
  id: string,
): Promise<StoredManifest | undefined> {
  const row = await manifests.get(id);
  return row && 'beforeJournal' in row ? row.beforeJournal : row;
}

export function journalIn(rows: readonly LabRows['pages'][]): readonly SavedTail[] {
  return rows.flatMap(({ tail, bytes }) => (tail ? { ...tail, bytes } : []));
}

export function hasJournal({ id, pages }: LabEntry): boolean {
  return pages.at(-1) === pageKey(id, journalFile, pages.length - 1);
}
