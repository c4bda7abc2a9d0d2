import type { SqliteValue } from '../../base/sqlite/sqlite.ts';
import { type Config, refuseIfSet } from '../api/config-def.ts';
import { ConnectError } from '../api/errors.ts';
import type { SinkRecord } from '../api/record.ts';
import type { Warn } from '../api/warnings.ts';
import { Decimal } from '../data/decimal.ts';
import { type Field, type Schema, Struct, type Value } from '../data/schema.ts';
import { valueText } from '../data/value-text.ts';
import { javaClassOf } from '../data/value-type.ts';
import { topicMark } from './sink-config.ts';

export interface Cell extends Field {
  readonly value: SqliteValue;
}

export interface Row {
  readonly table: string;
  readonly key: readonly Cell[];
  /** The other columns. null deletes the row. */
  readonly rest: readonly Cell[] | null;
  /** A string among structs is a mistake, so no table gets a further column for it. */
  readonly isPlainString?: boolean;
}

/** A record's schema and the settings do not fit together. Either may be wrong. */
export class MisfitError extends ConnectError {
  override readonly name = 'MisfitError';
}

/** Throws MisfitError, or ConnectError for a bad record. */
export function rowOf(config: Config, given: SinkRecord, warn: Warn): Row {
  const record = withStruct(config, given);
  const table = tableOf(config, record.topic);
  const { value } = record;
  if (value === null && config.boolean('delete.enabled'))
    return { table, key: keyOf(config, record), rest: null };
  if (!(value instanceof Struct)) throw misfit(record, 'value');
  const key = keyOf(config, record);
  const allowed = config.list('fields.whitelist');
  for (const name of allowed)
    if (value.get(name) === undefined)
      warn(`fields.whitelist names ${name}, which a record of ${record.topic} lacks.`);
  const names = fieldNames(value).filter(
    (name) =>
      (allowed.length === 0 || allowed.includes(name)) && !key.some((cell) => cell.name === name),
  );
  if (key.length + names.length === 0)
    throw new MisfitError(`The record has no field for the table ${table}.`);
  return { table, key, rest: cellsOf(config, value, names), isPlainString: record !== given };
}

export function tableOf(config: Config, topic: string): string {
  return config
    .string('table.name.format')
    .replace(/^main\./i, '')
    .replaceAll(topicMark, () => topic);
}

/** A plain string becomes a row of one column. */
function withStruct(config: Config, record: SinkRecord): SinkRecord {
  const { value, valueSchema: schema } = record;
  if (value === null || schema?.type !== 'string') return record;
  const fields = [{ name: config.string('string.output.value.column.name'), schema }];
  return { ...record, value: new Struct({ type: 'struct', fields }, [value]) };
}

function keyOf(config: Config, record: SinkRecord): readonly Cell[] {
  const names = config.list('pk.fields');
  const mode = config.string('pk.mode').toLowerCase();
  if (mode === 'none') return [];
  if (mode === 'kafka') {
    const [
      topic = '__connect_topic',
      partition = '__connect_partition',
      offset = '__connect_offset',
    ] = names;
    return [
      cell(topic, { type: 'string' }, record.topic),
      cell(partition, { type: 'int32' }, record.partition),
      cell(offset, { type: 'int64' }, BigInt(record.offset)),
    ];
  }
  const source = mode === 'record_key' ? record.key : record.value;
  if (source instanceof Struct)
    return cellsOf(config, source, names.length === 0 ? fieldNames(source) : names);
  if (record.keySchema === null || source === null) throw misfit(record, 'key');
  const [name] = names;
  if (name !== undefined && names.length === 1) return [cell(name, record.keySchema, source)];
  throw new MisfitError('The key is no struct, so pk.fields must name exactly one column for it.');
}

function fieldNames({ schema }: Struct): readonly string[] {
  return (schema.fields ?? []).map(({ name }) => name);
}

function cellsOf(config: Config, struct: Struct, names: readonly string[]): readonly Cell[] {
  const timestamps = config.string('timestamp.fields.list').split(',');
  if (timestamps.some((name) => names.includes(name.trim())))
    refuseIfSet(config, 'timestamp.fields.list');
  return names.map((name) => {
    const at = struct.schema.fields?.findIndex((each) => each.name === name) ?? -1;
    const field = struct.schema.fields?.[at];
    const keepsNull = field?.schema.isOptional && !config.boolean('replace.null.with.default');
    if (field !== undefined)
      return cell(name, field.schema, (keepsNull ? struct.values[at] : struct.get(name)) ?? null);
    throw new MisfitError(
      `pk.fields names ${name}, but the record has only ${fieldNames(struct).join(', ')}.`,
    );
  });
}

function cell(name: string, schema: Schema, value: Value): Cell {
  if (schema.fields === undefined && schema.valueSchema === undefined) {
    return { name, schema, value: toSqlite(schema, value) };
  }
  throw new MisfitError(
    `The field ${name} is a ${schema.type.toUpperCase()}, which doesn't have a mapping to a column type. Flatten it or leave it out.`,
  );
}

/** Times become milliseconds since 1970, as with Java's driver. */
export function toSqlite(schema: Schema, value: Value): SqliteValue {
  if (value instanceof Decimal) return value.toString();
  if (typeof value === 'boolean' || value instanceof Date) return BigInt(Number(value));
  if (typeof value !== 'number') return value as SqliteValue;
  return schema.type.startsWith('int') ? BigInt(value) : Number(valueText(schema, value));
}

function misfit(record: SinkRecord, part: 'key' | 'value'): ConnectError {
  const { topic, partition, offset, [part]: found, [`${part}Schema` as const]: schema } = record;
  const needed =
    part === 'key'
      ? 'a non-null key and non-null key schema'
      : 'a non-null Struct value and non-null Struct schema';
  const advice =
    found === null && part === 'value'
      ? 'To delete rows, set delete.enabled=true.'
      : `Check ${part}.converter: JSON needs its schema in each record.`;
  return new (found === null ? ConnectError : MisfitError)(
    `The sink requires records with ${needed}, but found record at (topic='${topic}',partition=${partition},offset=${offset}) with a ${javaClassOf(schema, found).split('.').at(-1)} ${part} and ${schema?.type ?? 'null'} ${part} schema. ${advice}`,
  );
}
