import type { Serde } from '../records/serde.ts';
import type { ValueAndTimestamp } from './key-value-store.ts';
import { LocalSessionStore } from './local-session-store.ts';
import { LocalWindowStore } from './local-window-store.ts';
import type { StateStoreContext, StoreBuilder, StorePlace } from './state-store.ts';
import { SettableStoreBuilder } from './store-builder.ts';
import { serdeChoice } from './store-serdes.ts';
import { timestampedValueSerde } from './timestamped-value-serde.ts';
import type { SessionStore, WindowStore } from './window-store.ts';

interface SessionSettings {
  readonly retentionMs: number;
  /** Undefined: the application's default. */
  readonly place?: StorePlace | undefined;
}

export interface WindowSettings extends SessionSettings {
  readonly windowSizeMs: number;
  readonly retainsDuplicates?: boolean;
  readonly returnsExpired?: boolean;
  readonly isTimeOrdered?: boolean;
}

interface Serdes<K, V> {
  readonly keySerde: Serde<K> | undefined;
  readonly valueSerde: Serde<V> | undefined;
}

export function windowStoreBuilder<K, V>(
  name: string,
  { windowSizeMs, retentionMs, place, retainsDuplicates = false }: WindowSettings,
  { keySerde, valueSerde }: Serdes<K, V>,
): StoreBuilder<WindowStore<K, V>> {
  const serdes = serdeChoice(name, keySerde, valueSerde);
  const own = { serdes, windowSizeMs, retentionMs, place, retainsDuplicates, isTimestamped: false };
  return new SettableStoreBuilder<WindowStore<K, V>>(
    name,
    (settings) => new LocalWindowStore({ ...settings, ...own }),
    own,
  );
}

export function timestampedWindowStoreBuilder<K, V>(
  name: string,
  { retainsDuplicates = false, ...times }: WindowSettings,
  { keySerde, valueSerde }: Serdes<K, V>,
): StoreBuilder<WindowStore<K, ValueAndTimestamp<V>>> {
  const plain = serdeChoice(name, keySerde, valueSerde);
  const serdes = {
    key: plain.key,
    value: (context: StateStoreContext) => timestampedValueSerde(plain.value(context)),
  };
  const own = { serdes, ...times, retainsDuplicates, isTimestamped: true };
  return new SettableStoreBuilder<WindowStore<K, ValueAndTimestamp<V>>>(
    name,
    (settings) => new LocalWindowStore({ ...settings, ...own }),
    own,
  );
}

export function sessionStoreBuilder<K, V>(
  name: string,
  { retentionMs, place }: SessionSettings,
  { keySerde, valueSerde }: Serdes<K, V>,
): StoreBuilder<SessionStore<K, V>> {
  const own = {
    serdes: serdeChoice(name, keySerde, valueSerde),
    retentionMs,
    place,
    isTimestamped: false,
  };
  return new SettableStoreBuilder<SessionStore<K, V>>(
    name,
    (settings) => new LocalSessionStore({ ...settings, ...own }),
    own,
  );
}
