import { expect, test } from 'vitest';
import { openShellLab } from '../../testing/shell-lab.ts';

const shop = `sqlite3 shop.db "create table item (id integer primary key, name text, price real);
  insert into item values (1, 'tea, green', 2), (9007199254740993, '茶', null)";`;

test.each([
  [`sqlite3 shop.db 'select * from item'`, '1|tea, green|2.0\n9007199254740993|茶|\n'],
  [
    `sqlite3 -csv -header shop.db 'select name, price from item'`,
    'name,price\n"tea, green",2.0\n"茶",\n',
  ],
  [
    `sqlite3 -json shop.db 'select id, price from item'`,
    '[{"id":1,"price":2.0},\n{"id":9007199254740993,"price":null}]\n',
  ],
  [
    `sqlite3 shop.db '.mode table' 'select name from item'`,
    '+------------+\n|    name    |\n+------------+\n| tea, green |\n| 茶         |\n+------------+\n',
  ],
  [`printf '.mode column\\nselect 1 as one,\\n 2 as b' | sqlite3`, 'one  b\n---  -\n1    2\n'],
  [
    'sqlite3 shop.db .tables .schema',
    'item\nCREATE TABLE item (id integer primary key, name text, price real);\n',
  ],
  [`sqlite3 shop.db 'begin; delete from item'; sqlite3 shop.db 'select count(*) from item'`, '2\n'],
  [
    `sqlite3 shop.db 'begin' 'delete from item' 'commit'; sqlite3 shop.db 'select count(*) from item'`,
    '0\n',
  ],
  [`sqlite3 shop.db 'select * from gone; select 1'; echo $?`, 'Error: no such table: gone\n1\n'],
  [
    `printf 'nonsense;\\nselect 1;\\n' | sqlite3; echo $?`,
    'Error: near line 1: near "nonsense": syntax error\n1\n1\n',
  ],
  [
    `printf 'select 1;\\r\\n\\r\\n-- next\\r\\nselect *\\r\\n from gone;\\r\\nselect b' > a.sql; sqlite3 shop.db '.read a.sql'; sqlite3 < a.sql`,
    '1\nError: near line 4: no such table: gone\n'.repeat(2) +
      'Error: near line 6: no such column: b\n',
  ],
  [
    `echo "select ';' -- a;
    ; /* b; */" > a.sql; sqlite3 shop.db '.read a.sql'`,
    ';\n',
  ],
  [
    `sqlite3 shop.db "create table log (n); create trigger t after delete on item begin
      insert into log values (case when 1 then 7 end); end; delete from item; select sum(n) from log"`,
    '14\n',
  ],
  [
    `seq 200 > text; sqlite3 text 'create table t (a)'; wc -l < text`,
    'Error: file is not a database\n200\n',
  ],
  [
    'sqlite3 gone/shop.db .tables',
    'Error: unable to open database "gone/shop.db": unable to open database file\n',
  ],
  [
    `printf 'insert into item (name) values (zeroblob(34000000));\\nselect count(*) from item;' | sqlite3 shop.db`,
    'Error: near line 1: database or disk is full: a database in a lab has at most 32 MiB\n2\n',
  ],
])('%s', async (script, output) => {
  expect(await openShellLab(new Map())(shop + script)).toBe(output);
});
