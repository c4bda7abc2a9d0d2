import type { Serde } from '../records/serde.ts';
import type { KeyValueStore, ValueAndTimestamp } from './key-value-store.ts';
import { LocalKeyValueStore } from './local-key-value-store.ts';
import { LocalVersionedStore } from './local-versioned-store.ts';
import type { StateStore, StateStoreContext, StoreBuilder, StorePlace } from './state-store.ts';
import { serdeChoice } from './store-serdes.ts';
import { timestampedValueSerde } from './timestamped-value-serde.ts';
import type { VersionedKeyValueStore } from './versioned-store.ts';

export interface StoreSettings {
  readonly name: string;
  readonly isCached: boolean;
  readonly isLogged: boolean;
}

/** Collects a store's settings and creates one store per task. */
export class SettableStoreBuilder<S extends StateStore> implements StoreBuilder<S> {
  readonly #name: string;
  readonly #make: (settings: StoreSettings) => S;
  #isCached = false;
  #isLogged = true;
  #logConfig: Readonly<{ [name: string]: string }> = {};
  readonly place: StorePlace | undefined;
  readonly retentionMs?: () => number;

  constructor(
    name: string,
    make: (settings: StoreSettings) => S,
    {
      retentionMs,
      place,
    }: { readonly retentionMs?: number; readonly place?: StorePlace | undefined } = {},
  ) {
    this.place = place;
    this.#name = name;
    this.#make = make;
    if (retentionMs !== undefined) this.retentionMs = () => retentionMs;
  }

  name(): string {
    return this.#name;
  }

  build(): S {
    return this.#make({ name: this.#name, isCached: this.#isCached, isLogged: this.#isLogged });
  }

  withCachingEnabled(): this {
    this.#isCached = true;
    return this;
  }

  withCachingDisabled(): this {
    this.#isCached = false;
    return this;
  }

  withLoggingEnabled(config: Readonly<{ [name: string]: string }> = {}): this {
    this.#isLogged = true;
    this.#logConfig = config;
    return this;
  }

  withLoggingDisabled(): this {
    this.#isLogged = false;
    this.#logConfig = {};
    return this;
  }

  loggingEnabled(): boolean {
    return this.#isLogged;
  }

  logConfig(): Readonly<{ [name: string]: string }> {
    return this.#logConfig;
  }
}

/** An undefined serde means the application's default. */
export function keyValueStoreBuilder<K, V>(
  name: string,
  keySerde: Serde<K> | undefined,
  valueSerde: Serde<V> | undefined,
  place?: StorePlace,
): StoreBuilder<KeyValueStore<K, V>> {
  const serdes = serdeChoice(name, keySerde, valueSerde);
  return new SettableStoreBuilder<KeyValueStore<K, V>>(
    name,
    (settings) => new LocalKeyValueStore({ ...settings, serdes, place, isTimestamped: false }),
    { place },
  );
}

export function timestampedKeyValueStoreBuilder<K, V>(
  name: string,
  keySerde: Serde<K> | undefined,
  valueSerde: Serde<V> | undefined,
  place?: StorePlace,
): StoreBuilder<KeyValueStore<K, ValueAndTimestamp<V>>> {
  const plain = serdeChoice(name, keySerde, valueSerde);
  const serdes = {
    key: plain.key,
    value: (context: StateStoreContext) => timestampedValueSerde(plain.value(context)),
  };
  return new SettableStoreBuilder<KeyValueStore<K, ValueAndTimestamp<V>>>(
    name,
    (settings) => new LocalKeyValueStore({ ...settings, serdes, place, isTimestamped: true }),
    { place },
  );
}

export function versionedKeyValueStoreBuilder<K, V>(
  name: string,
  historyRetentionMs: number,
  given: { readonly keySerde: Serde<K> | undefined; readonly valueSerde: Serde<V> | undefined },
): StoreBuilder<VersionedKeyValueStore<K, V>> {
  const serdes = serdeChoice(name, given.keySerde, given.valueSerde);
  const builder = new SettableStoreBuilder<VersionedKeyValueStore<K, V>>(
    name,
    (settings) => new LocalVersionedStore({ ...settings, serdes, historyRetentionMs }),
  );
  return Object.assign(builder, { historyRetentionMs: () => historyRetentionMs });
}
