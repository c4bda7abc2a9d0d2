// Schemas for the comparison with Avro's Java library.

const record = (name: string, ...fields: readonly object[]) => ({ type: 'record', name, fields });
const one = (type: unknown, more = {}) => record('A', { name: 'x', type, ...more });
const colour = { type: 'enum', name: 'Colour', symbols: ['GRÜN', '红'] };
const fixed = { type: 'fixed', name: 'F', size: 2 };
const types = [
  'null',
  'boolean',
  'int',
  'long',
  'double',
  'string',
  'bytes',
  colour,
  fixed,
  ['string', 'null'],
  [],
  { type: 'array', items: 'int' },
  { type: 'map', values: ['null', 'int'] },
  record('B', { name: 'y', type: 'int' }),
  record('B', { name: 'y', type: 'int', default: 1 }),
];
const values = [
  null,
  true,
  1,
  1.5,
  2 ** 31,
  1e30,
  '',
  'NaN',
  '-Infinity',
  '2.5',
  [],
  [1],
  ['a'],
  {},
  { y: 1 },
  { y: null },
  { y: 'a' },
];
const names = [
  '名字',
  '_a1',
  '1a',
  'a-b',
  'a b',
  '',
  'a.b',
  '.b',
  'a..b',
  '1.b',
  'int',
  'a.int',
  'record',
  '𠮷',
  '$a',
  'é',
];

/** Schemas at the edge of what Avro accepts, on both sides. */
export const unusualSchemas: readonly unknown[] = [
  ...types.flatMap((type) => values.map((value) => one(type, { default: value }))),
  ...names.flatMap((name) => [
    record(name),
    { ...record('A'), namespace: name },
    { ...record('n.A'), aliases: [name] },
    record('A', { name, type: 'int' }),
    one('int', { aliases: [name] }),
    { ...colour, symbols: [name] },
  ]),
  ...['ignore', 'DESCENDING', 'ascending', 'up', 1].map((order) => one('int', { order })),
  ...[0, -1, 1.5, '2', undefined].map((size) => ({ ...fixed, size })),
  ...['红', 'BLUE', 1, null].map((value) => ({ ...colour, default: value })),
  ...[colour, fixed, record('B')].flatMap((type) =>
    [
      type,
      { ...type, doc: 'again' },
      { ...type, more: 1 },
      type.name,
      { type: type.name, more: 1 },
    ].flatMap((again) => [
      record('A', { name: 'x', type }, { name: 'y', type: again }),
      record('n.A', { name: 'y', type: again }, { name: 'x', type }),
      [type, again],
    ]),
  ),
  record('n.A', { name: 'x', type: { ...fixed, namespace: '' } }, { name: 'y', type: 'F' }),
  record('A', { name: 'x', type: 'int' }, { name: 'x', type: 'int' }),
  { ...record('A'), type: 'error', doc: 1, aliases: [], size: 3, more: { type: 'x' } },
  { type: 'int', doc: 'dropped', name: 'dropped', logicalType: 'date' },
  { type: 'array', items: 'int', default: [] },
  ...[
    { type: { type: 'int' } },
    { type: ['int'] },
    { type: 'array' },
    {},
    1,
    null,
    'B',
    'record',
  ].map((type) => one(type)),
  ...[['int', 'int'], [['int']], [{ type: 'int', logicalType: 'date' }, 'int'], []],
  { ...colour, symbols: ['A', 'A'] },
];

/** Writes the names of a schema whose types all have full names in another way. `choose` returns a number below `n`. */
export function respell(schema: unknown, choose: (n: number) => number, outer = ''): unknown {
  if (Array.isArray(schema)) return schema.map((each) => respell(each, choose, outer));
  const shorten = (name: string, namespace: string) =>
    name.startsWith(`${namespace}.`) && choose(2) === 0 ? name.slice(namespace.length + 1) : name;
  if (typeof schema === 'string')
    return choose(3) === 0 ? { type: shorten(schema, outer) } : shorten(schema, outer);
  const { name, aliases, fields, items, values, ...rest } = Object(schema);
  const [namespace = outer, short] = name?.split('.') ?? [];
  const namings = [
    { name },
    { name, namespace: 'ignored' },
    { name: short, namespace },
    { name: shorten(name ?? '', outer) },
  ];
  const inner = (type: unknown) => type && respell(type, choose, namespace);
  return {
    ...(name && namings[choose(namings.length)]),
    aliases: aliases?.map((alias: string) => shorten(alias, namespace)),
    fields: fields?.map((field: { type: unknown }) => ({
      ...field,
      type: inner(field.type),
      ...(choose(4) === 0 && { order: 'ascending' }),
    })),
    ...{ items: inner(items), values: inner(values) },
    ...rest,
  };
}
