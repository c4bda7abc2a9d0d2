import { Consumed, Grouped, Materialized, Produced } from '../../streams/dsl/settings.ts';
import type { StreamsBuilder } from '../../streams/dsl/streams-builder.ts';
import { BufferConfig, Suppressed } from '../../streams/dsl/suppressed.ts';
import { Duration, EmitStrategy, JoinWindows, TimeWindows } from '../../streams/dsl/windows.ts';
import { Serdes } from '../../streams/records/serdes.ts';
import type { Windowed } from '../../streams/records/windowed.ts';

type Program = (builder: StreamsBuilder) => void;

const text = Serdes.String();
const counts = Produced.with(text, Serdes.Long());
const tenSeconds = TimeWindows.ofSizeWithNoGrace(Duration.ofSeconds(10));
/** Nothing is late here, so that the order of the partitions does not matter. */
const withGrace = TimeWindows.ofSizeAndGrace(Duration.ofSeconds(10), Duration.ofDays(1));

const words = (builder: StreamsBuilder) =>
  builder.stream('input', Consumed.with(text, text)).flatMapValues((line) => line.split(' '));

const windowName = (key: Windowed<string>) => `${key.key()}@${key.window().start()}`;

/** The applications of `bench/kafka-streams/…/Applications.java`. They read `input` and write `output`. */
export const applications = {
  'word-count': (builder) =>
    words(builder)
      .groupBy((_key, word) => word)
      .count(Materialized.as('counts'))
      .toStream()
      .to('output', counts),
  'windowed-count': (builder) =>
    words(builder)
      .groupBy((_key, word) => word)
      .windowedBy(withGrace)
      .count()
      .toStream(windowName)
      .to('output', counts),
  join: (builder) =>
    builder
      .stream<string, string>('input')
      .join(
        builder.stream<string, string>('other'),
        (value, other) => `${value}+${other}`,
        JoinWindows.ofTimeDifferenceWithNoGrace(Duration.ofSeconds(5)),
      )
      .to('output'),
  suppress: (builder) =>
    words(builder)
      // With default serdes, Java's suppress casts the windowed key to a string and fails.
      .groupBy((_key, word) => word, Grouped.with(text, text))
      .windowedBy(tenSeconds)
      .count()
      .suppress(Suppressed.untilWindowCloses(BufferConfig.unbounded()))
      .toStream(windowName)
      .to('output', counts),
  'final-count': (builder) =>
    words(builder)
      .groupBy((_key, word) => word)
      .windowedBy(tenSeconds)
      .emitStrategy(EmitStrategy.onWindowClose())
      .count()
      .toStream(windowName)
      .to('output', counts),
} satisfies Readonly<Record<string, Program>>;

export type ApplicationName = keyof typeof applications;
