import type { StateStore } from '../state/state-store.ts';
import type { StreamTask } from '../tasks/stream-task.ts';
import {
  type Observation,
  type ObservedEdge,
  type ObservedStore,
  shownRowsMax,
} from './observation.ts';
import { shownValue } from './shown-text.ts';

/** Adds up the edges of all tasks and reads the first entries of their stores. */
export function observeTasks(tasks: readonly StreamTask[]): Pick<Observation, 'edges' | 'stores'> {
  const edges = new Map<string, ObservedEdge>();
  const stores = new Map<string, ObservedStore>();
  for (const task of tasks) {
    for (const { from, to, records, lastRecord } of task.edges) {
      const id = `${from} ${to.name}`;
      const other = edges.get(id);
      const last =
        lastRecord && `${shownValue(lastRecord.key())}: ${shownValue(lastRecord.value())}`;
      edges.set(id, {
        from,
        to: to.name,
        records: records + (other?.records ?? 0),
        last: last ?? other?.last ?? '',
      });
    }
    for (const [name, store] of task.stores()) addEntries(stores, name, store);
  }
  return { edges: [...edges.values()], stores: [...stores.values()] };
}

function addEntries(stores: Map<string, ObservedStore>, name: string, store: StateStore): void {
  const all = store.isOpen() ? entriesOf(store) : undefined;
  if (all === undefined) return;
  const entries = [...(stores.get(name)?.entries ?? [])];
  let hasMore = stores.get(name)?.hasMore ?? false;
  for (const entry of all) {
    if (entries.length === shownRowsMax) {
      hasMore = true;
      break;
    }
    entries.push([shownValue(entry.key), shownValue(entry.value)]);
  }
  stores.set(name, { name, entries, hasMore });
}

/** Returns undefined for a store that cannot be listed, such as the buffer of `suppress`. */
function entriesOf(
  store: StateStore,
): Iterable<{ readonly key: unknown; readonly value: unknown }> | undefined {
  if ('all' in store && typeof store.all === 'function') return store.all();
  if ('findSessionsEnding' in store && typeof store.findSessionsEnding === 'function') {
    return store.findSessionsEnding(0, Number.MAX_SAFE_INTEGER);
  }
  return undefined;
}
