import type { NodePlace } from '../observer/observation.ts';
import { Serdes } from '../records/serdes.ts';
import {
  defaultSerde,
  readStreamsSettings,
  type StreamsSettings,
} from '../tasks/streams-config.ts';
import { TopologyPlan } from '../tasks/task-plan.ts';
import { type DriverInternals, TopologyTestDriver } from '../test-driver/topology-test-driver.ts';
import { choose, type SourceDefinition } from '../topology/node-definitions.ts';
import { Topology } from '../topology/topology.ts';
import type { InputRecord, Outline, Trace } from './dry-run-report.ts';
import { inputBytes } from './input-bytes.ts';
import { outlineOf } from './outline.ts';
import { type Application, lastAdvanceMs } from './program-trial.ts';
import { Tracer } from './tracer.ts';

/** Of the clock in one pause. It then jumps to the pause's end. */
const stopsMax = 60;

/** Runs an application without its cache, and notes each record's path. After an error, `trace` has the part before it. */
export class TracedTrial {
  /** The index of the record that is being processed, or -1. */
  input = -1;
  /** The wall clock. It follows the records' times, and never goes back. */
  nowMs: number;
  readonly #topology: Topology;
  readonly #records: readonly InputRecord[];
  readonly #settings: StreamsSettings;
  readonly #plan: TopologyPlan;
  readonly #outline: Outline;
  readonly #tracer: Tracer;

  /** `inSource` makes a stack name the learner's lines. Throws if the settings are invalid. */
  constructor(
    application: Application,
    records: readonly InputRecord[],
    inSource: (stack: string) => string,
  ) {
    const { topology, properties } = application;
    this.nowMs = records[0]?.timestamp ?? 0;
    this.#topology = topology;
    this.#records = records;
    this.#settings = readStreamsSettings({ ...properties, 'statestore.cache.max.bytes': 0 });
    this.#plan = new TopologyPlan(
      Topology.builderOf(topology),
      this.#settings.applicationId,
      records.map(({ topic }) => topic),
    );
    this.#outline = outlineOf(application, this.#plan, this.#settings, inSource);
    this.#tracer = new Tracer(this.#outline, inSource);
  }

  get trace(): Trace {
    return this.#tracer.trace;
  }

  /** The operator that has last received a record. A repartition topic counts for the `groupBy` that sets its serdes. */
  get place(): NodePlace | undefined {
    const { node } = this.#tracer;
    const { nodes } = this.#plan.builder;
    const placeOf = (name: string) => this.#outline.places.find((place) => place.node === name);
    const parentOf = (name: string) => nodes.get(name)?.predecessors[0] ?? '';
    // For a stream, a filter of null keys comes between the two.
    const before =
      nodes.get(node)?.kind === 'sink' ? [parentOf(node), parentOf(parentOf(node))] : [];
    return before.map(placeOf).find((place) => place?.method === 'groupBy') ?? placeOf(node);
  }

  /** Leaves out the records of topics that the program does not read. Rejects with the program's error, or with DryRunLimit. */
  async run(print: (line: string) => void): Promise<void> {
    const driver = this.#createDriver(print);
    const sources = new Map(this.#plan.subTopologies.flatMap((part) => [...part.sources]));
    const bytes = Serdes.ByteArray().serializer();
    for (const [input, record] of this.#records.entries()) {
      const source = sources.get(record.topic);
      if (source === undefined) continue;
      await this.#advance(driver, Math.max(0, record.timestamp - this.nowMs));
      this.input = input;
      this.#tracer.cause = { input };
      this.#tracer.node = source.name;
      await driver
        .createInputTopic(record.topic, bytes, bytes)
        .pipeInputAsync(
          this.#bytesOf(record, 'key', source),
          this.#bytesOf(record, 'value', source),
          record.timestamp,
        );
    }
    await this.#advance(driver, Math.max(lastAdvanceMs, ...this.#tracer.intervalsMs));
  }

  /** The driver punctuates once per call, so the clock stops whenever a punctuator is due. */
  async #advance(driver: TopologyTestDriver, byMs: number): Promise<void> {
    const [startMs, endMs] = [this.#records[0]?.timestamp ?? 0, this.nowMs + byMs];
    const { intervalsMs } = this.#tracer;
    this.input = -1;
    let stops = 0;
    do {
      const mayStop = stops++ < stopsMax && this.#tracer.isShort;
      const waitsMs = mayStop ? intervalsMs.map((ms) => ms - ((this.nowMs - startMs) % ms)) : [];
      const stepMs = Math.min(endMs - this.nowMs, ...waitsMs);
      this.nowMs += stepMs;
      await driver.advanceWallClockTimeAsync(stepMs);
    } while (this.nowMs < endMs);
  }

  #createDriver(print: (line: string) => void): TopologyTestDriver {
    const [plan, tracer] = [this.#plan, this.#tracer];
    const { repartitionTopics, sourceTopicOfStore } = plan.builder;
    const internalTopics = [
      ...Array.from(repartitionTopics.keys(), (topic) => plan.topicOnCluster(topic)),
      ...[...plan.whole().changelogs].flatMap(([store, topic]) =>
        sourceTopicOfStore.has(store) ? [] : topic,
      ),
    ];
    const internals: DriverInternals = {
      print,
      logger: { log: (_level, source, message) => tracer.noteLog(source, message) },
      onTask: (task) => tracer.watch(task),
      onOutput: (record) => internalTopics.includes(record.topic) || tracer.noteUpdate(record),
    };
    const properties = { ...this.#settings.properties, __internals__: internals };
    return new TopologyTestDriver(this.#topology, properties, this.nowMs);
  }

  #bytesOf(
    record: InputRecord,
    part: 'key' | 'value',
    source: SourceDefinition,
  ): Uint8Array | null {
    const getDefault = () => defaultSerde(this.#settings, part);
    const reader = choose(source[`${part}Deserializer`], getDefault, (serde) =>
      serde.deserializer(),
    );
    return inputBytes(record[part], record.topic, reader);
  }
}
