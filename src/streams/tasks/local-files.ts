import type { Disposable } from '../../base/disposable.ts';
import type { StateFolder } from '../state/state-database.ts';
import type { TopologyBuilder } from '../topology/topology-builder.ts';
import type { StreamsSettings } from './streams-config.ts';
import type { StreamsHost } from './streams-host.ts';

/** Returns the settings with the contents of their key and trust stores. Rejects with FileError. */
export async function withTlsFiles(
  host: StreamsHost,
  settings: StreamsSettings,
): Promise<StreamsSettings> {
  const locations = Object.entries(settings.properties).flatMap(([name, path]) =>
    name.endsWith('store.location') && typeof path === 'string' ? [[name, path] as const] : [],
  );
  const contents = await host.withStoreContents?.(Object.fromEntries(locations));
  return { ...settings, properties: { ...settings.properties, ...contents } };
}

/** As in Java, instances may share a `state.dir` only if they have no store on disk. Throws StreamsException. */
export function lockState(
  folder: StateFolder | undefined,
  { stores }: TopologyBuilder,
  { storePlace }: StreamsSettings,
): Disposable | undefined {
  const usesDisk = [...stores.values()].some(
    ({ builder }) => (builder.place ?? storePlace) === 'disk',
  );
  return usesDisk ? folder?.lock() : undefined;
}
