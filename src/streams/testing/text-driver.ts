import {
  type KStream,
  type Processor,
  type ProcessorContext,
  type Record,
  Serdes,
  StreamsBuilder,
  type StreamsProperties,
  type Topology,
  TopologyTestDriver,
} from '../public-api.ts';

export const text = Serdes.String();
export const textSerdes = { 'default.key.serde': text, 'default.value.serde': text };

export type Program = (builder: StreamsBuilder) => void;
/** An input record. The default topic is `in`. */
export type Row = readonly [
  key: string | null,
  value: string | null,
  timestamp?: number,
  topic?: string,
];

export const input = (builder: StreamsBuilder, topic = 'in'): KStream<string, string> =>
  builder.stream(topic);

export function topologyOf(
  program: Program,
  properties: Partial<StreamsProperties> = {},
): Topology {
  const builder = new StreamsBuilder();
  program(builder);
  return builder.build(properties);
}

/** Returns a supplier of processors that call `process` with their context. */
export function processor<V = string>(
  process: (record: Record<string, V>, context: ProcessorContext<string, string>) => unknown,
  init?: (context: ProcessorContext<string, string>) => unknown,
): () => Processor<string, V, string, string> {
  return () => {
    let context: ProcessorContext<string, string>;
    return {
      init: (given) => {
        context = given;
        return init?.(given);
      },
      process: (record) => process(record, context),
    };
  };
}

/** A test driver for topics with text. */
export class TextDriver extends TopologyTestDriver {
  constructor(program: Program | Topology, properties: Partial<StreamsProperties> = {}) {
    super(typeof program === 'function' ? topologyOf(program) : program, {
      ...textSerdes,
      ...properties,
    });
  }

  pipe(...rows: readonly Row[]): this {
    for (const [key, value, timestamp, topic] of rows)
      this.in(topic).pipeInput(key, value, timestamp);
    return this;
  }

  async pipeAsync(...rows: readonly Row[]): Promise<this> {
    for (const [key, value, timestamp, topic] of rows)
      await this.in(topic).pipeInputAsync(key, value, timestamp);
    return this;
  }

  in(topic = 'in') {
    return this.createInputTopic(topic, text.serializer(), text.serializer());
  }

  records(topic = 'out') {
    return this.createOutputTopic(
      topic,
      text.deserializer(),
      text.deserializer(),
    ).readRecordsToList();
  }

  /** Returns the new records of `out` as `key=value`. */
  read(): string[] {
    return this.records().map((record) => `${record.key()}=${record.value()}`);
  }
}
