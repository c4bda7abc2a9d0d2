import { TopologyException } from '../records/exceptions.ts';
import type { Serde } from '../records/serde.ts';
import type { StorePlace } from '../state/state-store.ts';
import type { StoreSupplier } from '../state/stores.ts';
import type { OffsetReset } from '../topology/node-definitions.ts';
import type { StreamPartitioner, TimestampExtractor } from '../topology/processor.ts';

const nameLengthMax = 249;

/** Checks a name that becomes part of topic names. Throws TopologyException. */
export function checkName(name: string): string {
  if (name === '') throw new TopologyException("Name is illegal, it can't be empty");
  if (name === '.' || name === '..') {
    throw new TopologyException('Name cannot be "." or ".."');
  }
  if (nameLengthMax < name.length) {
    throw new TopologyException(
      `Name is illegal, it can't be longer than ${nameLengthMax} characters, name: ${name}`,
    );
  }
  if (/^[\w.-]+$/.test(name)) return name;
  throw new TopologyException(
    `Name "${name}" is illegal, it contains a character other than ASCII alphanumerics, '.', '_' and '-'`,
  );
}

/** Gives a processor a name instead of a generated one. */
export class Named {
  readonly name: string;

  private constructor(name: string) {
    this.name = checkName(name);
  }

  static as(name: string): Named {
    return new Named(name);
  }
}

export interface ConsumedSettings<K, V> {
  readonly name?: string;
  readonly keySerde?: Serde<K>;
  readonly valueSerde?: Serde<V>;
  readonly timestampExtractor?: TimestampExtractor;
  readonly offsetReset?: OffsetReset;
}

/** How a source reads its topics. */
export class Consumed<K, V> {
  readonly settings: ConsumedSettings<K, V>;

  private constructor(settings: ConsumedSettings<K, V>) {
    this.settings = settings;
  }

  static as<K, V>(name: string): Consumed<K, V> {
    return new Consumed({ name: checkName(name) });
  }

  static with<K, V>(keySerde: Serde<K>, valueSerde: Serde<V>): Consumed<K, V> {
    return new Consumed({ keySerde, valueSerde });
  }

  withName(name: string): Consumed<K, V> {
    return new Consumed({ ...this.settings, name: checkName(name) });
  }

  withKeySerde(keySerde: Serde<K>): Consumed<K, V> {
    return new Consumed({ ...this.settings, keySerde });
  }

  withValueSerde(valueSerde: Serde<V>): Consumed<K, V> {
    return new Consumed({ ...this.settings, valueSerde });
  }

  withTimestampExtractor(timestampExtractor: TimestampExtractor): Consumed<K, V> {
    return new Consumed({ ...this.settings, timestampExtractor });
  }

  /** Sets where to start if there is no committed offset: `earliest` or `latest`. */
  withOffsetResetPolicy(offsetReset: OffsetReset): Consumed<K, V> {
    return new Consumed({ ...this.settings, offsetReset });
  }
}

export interface ProducedSettings<K, V> {
  readonly name?: string;
  readonly keySerde?: Serde<K>;
  readonly valueSerde?: Serde<V>;
  readonly partitioner?: StreamPartitioner<K, V>;
}

/** How a sink writes to its topic. */
export class Produced<K, V> {
  readonly settings: ProducedSettings<K, V>;

  private constructor(settings: ProducedSettings<K, V>) {
    this.settings = settings;
  }

  static as<K, V>(name: string): Produced<K, V> {
    return new Produced({ name: checkName(name) });
  }

  static with<K, V>(keySerde: Serde<K>, valueSerde: Serde<V>): Produced<K, V> {
    return new Produced({ keySerde, valueSerde });
  }

  static keySerde<K, V>(keySerde: Serde<K>): Produced<K, V> {
    return new Produced({ keySerde });
  }

  static valueSerde<K, V>(valueSerde: Serde<V>): Produced<K, V> {
    return new Produced({ valueSerde });
  }

  withName(name: string): Produced<K, V> {
    return new Produced({ ...this.settings, name: checkName(name) });
  }

  withKeySerde(keySerde: Serde<K>): Produced<K, V> {
    return new Produced({ ...this.settings, keySerde });
  }

  withValueSerde(valueSerde: Serde<V>): Produced<K, V> {
    return new Produced({ ...this.settings, valueSerde });
  }

  withStreamPartitioner(partitioner: StreamPartitioner<K, V>): Produced<K, V> {
    return new Produced({ ...this.settings, partitioner });
  }
}

export interface GroupedSettings<K, V> {
  readonly name?: string;
  readonly keySerde?: Serde<K>;
  readonly valueSerde?: Serde<V>;
}

/** The serdes for grouping, and a name for the repartition topic. */
export class Grouped<K, V> {
  readonly settings: GroupedSettings<K, V>;

  private constructor(settings: GroupedSettings<K, V>) {
    this.settings = settings;
  }

  static as<K, V>(name: string): Grouped<K, V> {
    return new Grouped({ name: checkName(name) });
  }

  static with<K, V>(keySerde: Serde<K>, valueSerde: Serde<V>): Grouped<K, V> {
    return new Grouped({ keySerde, valueSerde });
  }

  withName(name: string): Grouped<K, V> {
    return new Grouped({ ...this.settings, name: checkName(name) });
  }

  withKeySerde(keySerde: Serde<K>): Grouped<K, V> {
    return new Grouped({ ...this.settings, keySerde });
  }

  withValueSerde(valueSerde: Serde<V>): Grouped<K, V> {
    return new Grouped({ ...this.settings, valueSerde });
  }
}

export interface MaterializedSettings<K, V> {
  readonly storeName?: string;
  readonly keySerde?: Serde<K>;
  readonly valueSerde?: Serde<V>;
  readonly isCached?: boolean;
  readonly isLogged?: boolean;
  readonly logConfig?: Readonly<{ [name: string]: string }>;
  readonly retentionMs?: number;
  readonly place?: StorePlace;
}

/** How a table stores its state. */
export class Materialized<K, V> {
  readonly settings: MaterializedSettings<K, V>;

  private constructor(settings: MaterializedSettings<K, V>) {
    this.settings = settings;
  }

  /** Names the store. A named store can be queried. */
  static as<K, V>(store: string | StoreSupplier): Materialized<K, V> {
    if (typeof store === 'string') return new Materialized({ storeName: checkName(store) });
    const own = new Materialized<K, V>({
      storeName: checkName(store.name()),
      place: store.place(),
    });
    return 'retentionPeriod' in store ? own.withRetention(store.retentionPeriod()) : own;
  }

  static with<K, V>(keySerde: Serde<K>, valueSerde: Serde<V>): Materialized<K, V> {
    return new Materialized({ keySerde, valueSerde });
  }

  withKeySerde(keySerde: Serde<K>): Materialized<K, V> {
    return new Materialized({ ...this.settings, keySerde });
  }

  withValueSerde(valueSerde: Serde<V>): Materialized<K, V> {
    return new Materialized({ ...this.settings, valueSerde });
  }

  withCachingEnabled(): Materialized<K, V> {
    return new Materialized({ ...this.settings, isCached: true });
  }

  withCachingDisabled(): Materialized<K, V> {
    return new Materialized({ ...this.settings, isCached: false });
  }

  /** Adds a changelog, with these topic configurations in addition to the defaults. */
  withLoggingEnabled(logConfig: Readonly<{ [name: string]: string }>): Materialized<K, V> {
    return new Materialized({ ...this.settings, isLogged: true, logConfig });
  }

  withLoggingDisabled(): Materialized<K, V> {
    return new Materialized({ ...this.settings, isLogged: false, logConfig: {} });
  }

  /** How long window and session stores keep their data, in milliseconds. */
  withRetention(retentionMs: number): Materialized<K, V> {
    return new Materialized({ ...this.settings, retentionMs });
  }
}

export interface RepartitionedSettings<K, V> {
  readonly name?: string;
  readonly keySerde?: Serde<K>;
  readonly valueSerde?: Serde<V>;
  readonly partitionCount?: number;
  readonly partitioner?: StreamPartitioner<K, V>;
}

/** The settings of the topic that `repartition()` creates. */
export class Repartitioned<K, V> {
  readonly settings: RepartitionedSettings<K, V>;

  private constructor(settings: RepartitionedSettings<K, V>) {
    this.settings = settings;
  }

  static as<K, V>(name: string): Repartitioned<K, V> {
    return new Repartitioned({ name: checkName(name) });
  }

  static with<K, V>(keySerde: Serde<K>, valueSerde: Serde<V>): Repartitioned<K, V> {
    return new Repartitioned({ keySerde, valueSerde });
  }

  static numberOfPartitions<K, V>(partitionCount: number): Repartitioned<K, V> {
    return new Repartitioned({ partitionCount });
  }

  static streamPartitioner<K, V>(partitioner: StreamPartitioner<K, V>): Repartitioned<K, V> {
    return new Repartitioned({ partitioner });
  }

  withName(name: string): Repartitioned<K, V> {
    return new Repartitioned({ ...this.settings, name: checkName(name) });
  }

  withNumberOfPartitions(partitionCount: number): Repartitioned<K, V> {
    return new Repartitioned({ ...this.settings, partitionCount });
  }

  withKeySerde(keySerde: Serde<K>): Repartitioned<K, V> {
    return new Repartitioned({ ...this.settings, keySerde });
  }

  withValueSerde(valueSerde: Serde<V>): Repartitioned<K, V> {
    return new Repartitioned({ ...this.settings, valueSerde });
  }

  withStreamPartitioner(partitioner: StreamPartitioner<K, V>): Repartitioned<K, V> {
    return new Repartitioned({ ...this.settings, partitioner });
  }
}

interface PrintedSettings<K, V> {
  readonly name?: string;
  readonly label?: string;
  readonly mapper?: (key: K, value: V) => string;
}

/** How `print` shows records: `[label]: key, value`. */
export class Printed<K, V> {
  readonly settings: PrintedSettings<K, V>;

  private constructor(settings: PrintedSettings<K, V>) {
    this.settings = settings;
  }

  static toSysOut<K, V>(): Printed<K, V> {
    return new Printed({});
  }

  withName(name: string): Printed<K, V> {
    return new Printed({ ...this.settings, name: checkName(name) });
  }

  withLabel(label: string): Printed<K, V> {
    return new Printed({ ...this.settings, label });
  }

  withKeyValueMapper(mapper: (key: K, value: V) => string): Printed<K, V> {
    return new Printed({ ...this.settings, mapper });
  }
}

export interface JoinedSettings<K, V, VO> {
  readonly name?: string;
  readonly keySerde?: Serde<K>;
  readonly valueSerde?: Serde<V>;
  readonly otherValueSerde?: Serde<VO>;
}

/**
 * The settings of a join between a stream and a table. The stream's serdes are used if it is
 * repartitioned.
 */
export class Joined<K, V, VO> {
  readonly settings: JoinedSettings<K, V, VO>;

  private constructor(settings: JoinedSettings<K, V, VO>) {
    this.settings = settings;
  }

  static as<K, V, VO>(name: string): Joined<K, V, VO> {
    return new Joined({ name: checkName(name) });
  }

  static with<K, V, VO>(
    keySerde: Serde<K>,
    valueSerde: Serde<V>,
    otherValueSerde: Serde<VO>,
  ): Joined<K, V, VO> {
    return new Joined({ keySerde, valueSerde, otherValueSerde });
  }

  withName(name: string): Joined<K, V, VO> {
    return new Joined({ ...this.settings, name: checkName(name) });
  }
}

export interface StreamJoinedSettings<K, V, VO> extends JoinedSettings<K, V, VO> {
  readonly storeName?: string;
  readonly isLogged?: boolean;
}

/**
 * The settings of a join between two streams. Each side stores its records as long as the window is
 * open.
 */
export class StreamJoined<K, V, VO> {
  readonly settings: StreamJoinedSettings<K, V, VO>;

  private constructor(settings: StreamJoinedSettings<K, V, VO>) {
    this.settings = settings;
  }

  /** Names the stores. */
  static as<K, V, VO>(storeName: string): StreamJoined<K, V, VO> {
    return new StreamJoined({ storeName: checkName(storeName) });
  }

  static with<K, V, VO>(
    keySerde: Serde<K>,
    valueSerde: Serde<V>,
    otherValueSerde: Serde<VO>,
  ): StreamJoined<K, V, VO> {
    return new StreamJoined({ keySerde, valueSerde, otherValueSerde });
  }

  /** Names the processors. */
  withName(name: string): StreamJoined<K, V, VO> {
    return new StreamJoined({ ...this.settings, name: checkName(name) });
  }

  withStoreName(storeName: string): StreamJoined<K, V, VO> {
    return new StreamJoined({ ...this.settings, storeName: checkName(storeName) });
  }

  withLoggingDisabled(): StreamJoined<K, V, VO> {
    return new StreamJoined({ ...this.settings, isLogged: false });
  }
}
