import { expect, test } from 'vitest';
import type { DecodedRecord } from '../../kafka/protocol/records/record-iterator.ts';
import { compileQuery } from './compile-query.ts';
import { isLike } from './like.ts';
import { RunningQuery } from './run-query.ts';
import { wantedSpans } from './wanted-records.ts';

const encoder = new TextEncoder();
const orders: readonly DecodedRecord[] = [
  ['de', 10, 'book'],
  ['cn', 25, 'pen'],
  ['de', 7.5, 'ink'],
  ['fr', 3, "l'encre"],
].map(([country, amount, name], offset) => ({
  offset,
  timestamp: 1_700_000_000_000 + offset,
  key: encoder.encode(`k${offset}`),
  value: encoder.encode(JSON.stringify({ country, amount, name })),
  headers: [],
}));

function run(sql: string) {
  const query = new RunningQuery(compileQuery(sql));
  query.take(0, orders);
  query.take(1, [{ ...orders[0], offset: 0, value: null } as DecodedRecord]);
  return query.result().rows;
}

test('queries in the dialect of EFAK', () => {
  expect(run('select * from orders where `partition` in (0) limit 1')[0]?.slice(0, 4)).toEqual([
    0,
    0,
    '{"country":"de","amount":10,"name":"book"}',
    1_700_000_000_000,
  ]);
  const query = "select `offset`, JSON(msg,'name') from orders where `partition` in (0)";
  expect(run(`${query} and JSON(msg,'amount') > 5 order by JSON(msg,'amount') desc`)).toEqual([
    [1, 'pen'],
    [0, 'book'],
    [2, 'ink'],
  ]);
  expect(run(`${query} and msg like '%l''encre%'`)).toEqual([[3, "l'encre"]]);
  expect(
    run(`${query} and (\`offset\` between 1 and 2 or \`key\` = 'k3') and not msg like '%pen%'`),
  ).toEqual([
    [2, 'ink'],
    [3, "l'encre"],
  ]);
});

test('groups, aggregates, aliases and limits', () => {
  const grouped =
    "select JSON(msg,'country') as country, count(*) as n, sum(JSON(msg,'amount')) from orders";
  expect(run(`${grouped} where msg is not null group by country having n > 1`)).toEqual([
    ['de', 2, 17.5],
  ]);
  expect(
    run(`${grouped} where msg is not null group by country order by 2 desc, 1 limit 1, 1`),
  ).toEqual([['cn', 1, 25]]);
  // A tombstone has no country: it is unknown, and unknown is neither equal nor unequal.
  expect(run('select count(*), count(msg), max(`offset`) from orders')).toEqual([[5, 4, 3]]);
  expect(run("select `partition` from orders where JSON(msg,'country') <> 'de'")).toEqual([
    [0],
    [0],
  ]);
  expect(run('select distinct `partition` from orders')).toEqual([[0], [1]]);
});

test('ORDER BY prefers an alias to a column, unless the name is in an expression', () => {
  const query = "select JSON(msg,'amount') as date from orders where `partition` = 0 order by";
  for (const name of ['date', 'DATE', '"date"'])
    expect(run(`${query} ${name}`).flat()).toEqual([3, 7.5, 10, 25]);
  for (const name of ['orders.date', 'lower(date)'])
    expect(run(`${query} ${name}`).flat()).toEqual([10, 25, 7.5, 3]);
});

test.each([
  ['not (`offset` + 1) > 2', [0, 1]],
  ['not (`offset`) + 1 > 2 and `offset` > 0', [1]],
  ['not (`offset`) in (1, 2)', [0, 3]],
  ['not (`offset`) not between 1 and 2', [1, 2]],
  ['not (`offset` = 1 or `offset` = 2)', [0, 3]],
  ['(not (`offset` > 1)) is null', []],
])('NOT covers the whole comparison in %s', (condition, offsets) => {
  const query = `select \`offset\` from orders where \`partition\` = 0 and (${condition})`;
  expect(run(query).flat()).toEqual(offsets);
});

test('a query reads the last records of each partition, or the offsets that it names', () => {
  const partitions = [0, 1, 2].map((partition) => ({ partition, start: 0, end: 100 }));
  const spans = (where: string) =>
    wantedSpans(compileQuery(`select * from t where ${where}`).where, partitions, 10).map(
      ({ partition, first, end }) => `${partition}:${first}-${end}`,
    );
  expect(spans('1=1')).toEqual(['0:90-100', '1:90-100', '2:90-100']);
  expect(spans('`partition` in (2) and `offset` >= 20')).toEqual(['2:20-30']);
  expect(spans('`partition` = 2 and `offset` > -1')).toEqual(['2:0-10']);
  expect(spans('`partition` = 1 and `offset` < 50')).toEqual(['1:40-50']);
  expect(spans('`partition` = 1 and `offset` between 5 and 7')).toEqual(['1:5-8']);
  expect(spans('`partition` = 1 or `offset` = 3')).toHaveLength(3);
  expect(spans('`partition` in (7)')).toEqual([]);
});

test.each([
  ['drop table orders', 'only one SELECT'],
  ['select * from orders; select * from orders', 'only one SELECT'],
  ['select * from a join b on 1 = 1', 'without joins'],
  ['select * from orders where msg in (select 1)', 'a query inside a query is not supported'],
  ['select * from orders union select 1', 'without joins'],
  ["select msg into outfile '/tmp/x' from orders", 'without joins'],
  ['select sleep(10) from orders', 'SLEEP is not supported'],
  ['select tostring(1) from orders', 'TOSTRING is not supported'],
  ['select __proto__ from orders', 'unknown column __proto__'],
  ['select msg from orders where partition in (0)', 'Write `partition` in backticks'],
  ['select * from orders where msg like msg', 'LIKE needs a quoted string'],
  ['select * from', 'the query is not complete'],
  ['', 'only one SELECT'],
  ["select * from t where msg like 'a!%' escape '!'", 'ESCAPE'],
  ["select * from t where msg = 'a' collate utf8_general_ci", 'COLLATE'],
  ['select msg from t group by msg with rollup', 'ROLLUP'],
  ['select * from t limit -1', 'LIMIT'],
  ['select * from t where msg = null', 'IS NULL'],
  ['select * from t where msg = ‘a’', 'full-width'],
  ['select * from t where msg = -1870000000000000002', 'in quotes'],
  ["select * from t where timespan > '2024-05-17'", 'timespan is a number'],
  ["select * from t where `date` > '2024/5/17'", 'date is a string'],
  ["select JSON(msg, '$..id') from t", 'a path such as'],
])('%s is refused', (sql, message) => {
  expect(() => compileQuery(sql)).toThrow(message);
});

test('a query cannot overload the parser or reach properties of JavaScript objects', () => {
  const nested = `select ${'('.repeat(1_900)}1${')'.repeat(1_900)} from orders`;
  expect(() => compileQuery(nested)).toThrow('nested too deeply');
  const long = `select '${'x'.repeat(4_000)}' from orders`;
  expect(() => compileQuery(long)).toThrow('at most 4000 characters');
  const names = "JSON(msg, '__proto__'), JSON(msg, 'constructor')";
  expect(run(`select ${names} from orders limit 1`)).toEqual([[null, null]]);
});

test('LIKE takes % and _ and does not slow down exponentially', () => {
  expect(isLike('orders', 'o%r_')).toBe(true);
  expect(isLike('orders', 'o%r')).toBe(false);
  expect(isLike('aa', 'a%a%a')).toBe(false);
  expect(isLike('', '%')).toBe(true);
  expect(isLike('a'.repeat(10_000), `${'%a'.repeat(49)}b`)).toBe(false);
});

function runOn(values: readonly string[], sql: string) {
  const query = new RunningQuery(compileQuery(sql));
  query.take(
    0,
    values.map((value, offset) => ({ ...orders[0]!, offset, value: encoder.encode(value) })),
  );
  return query.result();
}

test.each([
  ["select `offset` from t where JSON(msg,'id') = 1870000000000000002", [[1]]],
  ["select `offset` from t where JSON(msg,'$.a[0].id') = '-1870000000000000002'", [[1]]],
  ["select JSON(msg,'id') from t group by 1 order by 1 desc limit 1", [['1870000000000000003']]],
  [
    "select count(distinct JSON(msg,'id')), sum(JSON(msg,'id')) from t",
    [[3, '5610000000000000006']],
  ],
  [
    "select JSON(msg,'id') % 10, JSON(msg,'a') from t limit 1",
    [[1, '[{"id":-1870000000000000001}]']],
  ],
])('64-bit numbers keep their digits: %s', (sql, rows) => {
  const values = [1, 2, 3].map(
    (n) => `{"id":187000000000000000${n},"a":[{"id":-187000000000000000${n}}]}`,
  );
  expect(runOn(values, sql).rows).toEqual(rows);
});

test.each([
  ["msg = 'a_' or msg = 'ab' and `offset` = 1", ['a_', 'ab']],
  ["(msg = 'a_' or msg = 'ab') and `offset` = 1", ['ab']],
  ["not msg = 'a_' and `offset` = 1 or msg = 'a_'", ['a_', 'ab']],
  ["`offset` between 0 and 0 or msg like 'a%' and `offset` in (5)", ['a_']],
  ['"partition" in (0) and "msg" = "ab"', ['ab']],
  ["msg like 'a\\_'", ['a_']],
])('where %s', (where, found) => {
  expect(runOn(['a_', 'ab'], `select msg from t where ${where}`).rows.flat()).toEqual(found);
});

test('a result says when it has more rows than it can show', () => {
  const values = Array<string>(1_001).fill('x');
  expect(runOn(values, 'select msg from t').hasMoreRows).toBe(true);
  expect(runOn(values, 'select msg from t limit 1000').hasMoreRows).toBe(false);
});

test.each(['svc-1-events', 'a.b.c', '2024orders-eu', 'order'])(
  'the topic %s needs backticks, and the error says so',
  (topic) => {
    expect(() => compileQuery(`select * from ${topic} limit 1`)).toThrow(
      `Write \`${topic}\` in backticks.`,
    );
    expect(compileQuery(`select * from \`${topic}\``).topic).toBe(topic);
  },
);

test.each(['substring(msg from 1 for 2)', 'substring(lower(msg) from 1 for (2))', '"from 1" a b'])(
  'the FROM in %s does not name the topic',
  (column) => {
    expect(() => compileQuery(`select ${column} from t`)).toThrow(/^syntax error near ".*"\.$/);
    expect(() => compileQuery(`select ${column} from svc-1`)).toThrow('Write `svc-1` in');
  },
);

test('JSON returns a header by its name', () => {
  const headers = ['first', 'last'].map((text) => ({ key: 'trace', value: encoder.encode(text) }));
  const columns = "JSON(headers,'trace'), JSON(headers,'other'), JSON(headers,'$[0][1]'), headers";
  const query = new RunningQuery(compileQuery(`select ${columns} from orders`));
  query.take(0, [{ ...orders[0], headers } as DecodedRecord]);
  expect(query.result().rows).toEqual([
    ['last', null, 'first', '[["trace","first"],["trace","last"]]'],
  ]);
});
