import { expect, test } from 'vitest';
import { parseJaasFile } from './jaas-config.ts';

const fileWith = (options: string) => `KafkaClient { a.PlainLoginModule required ${options} };`;

test.for([
  ['password="x"；', 'full-width'],
  ['password＝"x";', 'full-width'],
  ['# old\npassword="x";', 'begins with //'],
])('the error for %j names the cause', ([options, cause]) => {
  expect(() => parseJaasFile(fileWith(options))).toThrow(cause);
});

test('a # comment above a section is named too', () => {
  expect(() => parseJaasFile(`# 登录\n${fileWith(';')}`)).toThrow('begins with //');
});

test('a password may contain those signs', () => {
  const [entry] = parseJaasFile(fileWith('password="#密码；";')).get('KafkaClient');
  expect(entry.options.get('password')).toBe('#密码；');
});
