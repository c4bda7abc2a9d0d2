import { setTimeout } from 'node:timers/promises';
import { chance } from '../../testing/test-seed.ts';
import { Consumed, Grouped, Materialized, Produced } from '../dsl/settings.ts';
import type { StreamsBuilder } from '../dsl/streams-builder.ts';
import { BufferConfig, Suppressed } from '../dsl/suppressed.ts';
import {
  Duration,
  EmitStrategy,
  JoinWindows,
  SessionWindows,
  TimeWindows,
} from '../dsl/windows.ts';
import { Serdes } from '../records/serdes.ts';
import type { Windowed } from '../records/windowed.ts';
import { processor } from './text-driver.ts';

type Program = (builder: StreamsBuilder) => void;

const text = Serdes.String();
const counts = Produced.with(text, Serdes.Long());
const tenSeconds = TimeWindows.ofSizeWithNoGrace(Duration.ofSeconds(10));
/** Nothing is late here, so that the order of the partitions does not matter. */
const withGrace = TimeWindows.ofSizeAndGrace(Duration.ofSeconds(10), Duration.ofDays(1));

const words = (builder: StreamsBuilder) =>
  builder
    .stream('input', Consumed.with(text, text))
    .flatMapValues<string>((line) => line.split(' '));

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
  'session-count': (builder) =>
    words(builder)
      .groupBy((_key, word) => word)
      .windowedBy(
        SessionWindows.ofInactivityGapAndGrace(Duration.ofSeconds(10), Duration.ofDays(1)),
      )
      .count()
      .toStream(windowName)
      .to('output', counts),
  'key-count': (builder) =>
    builder.stream<string, string>('input').groupByKey().count().toStream().to('output', counts),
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

/** The row of the table `labels` that belongs to a count. */
export const labelKeyOf = (count: number): string => `label${count % 5}`;

/** Applications with asynchronous code, which Java cannot run. */
export const asynchronousApplications = {
  /** A WordCount. It also writes each word's count with its label to `labelled`. */
  'labelled-count': (builder) => {
    const soon = <T>(value: T) => setTimeout(chance() * 10, value);
    const table = words(builder)
      .mapValuesAsync(soon, { concurrency: 8 })
      .process(
        processor<string>(async (record, context) =>
          context.forward(record.withKey(await soon(record.value()))),
        ),
      )
      .groupByKey()
      .count(Materialized.as('counts'));
    table.toStream().to('output', counts);
    table
      .join(
        builder.table<string, string>('labels'),
        labelKeyOf,
        (count, label) => `${count} ${label}`,
      )
      .toStream()
      .to('labelled');
  },
  /** Stands for calls of 10 ms to a service. */
  'serial-calls': (builder) =>
    builder
      .stream('input')
      .mapValues((value) => setTimeout(10, value))
      .to('output'),
  'concurrent-calls': (builder) =>
    builder
      .stream('input')
      .mapValuesAsync((value) => setTimeout(10, value), { concurrency: 100 })
      .to('output'),
} satisfies Readonly<Record<string, Program>>;

export type ApplicationName = keyof typeof applications | keyof typeof asynchronousApplications;
