import { expect, test } from 'vitest';
import { serveHttp } from '../../base/http/http-server.ts';
import { startTestCluster } from '../../kafka/testing/cluster.ts';
import { messageOf } from '../errors/problem.ts';
import { TestEfak } from '../testing/efak.ts';
import { defaultTemplates, fillTemplate, placeholders, problemIn } from './template.ts';

const fields = {
  ...{ text: '[PROBLEM] "orders" \\ }', state: 'PROBLEM', rule: 'topic-bytes', cluster: 'c' },
  ...{ target: '{limit}', value: '7', limit: '5', time: '2024-05-17 09:30:00' },
};

test('values replace text in the JSON and cannot break it', () => {
  const template = '{"blocks": [{"message": "{state}: {text}", "of": "{target}", "level": 3}]}';
  expect(problemIn(template)).toBeUndefined();
  expect(JSON.parse(fillTemplate(template, fields))).toEqual({
    blocks: [{ message: 'PROBLEM: [PROBLEM] "orders" \\ }', of: '{limit}', level: 3 }],
  });
  const whole = JSON.stringify(placeholders.map((name) => `{${name}}`));
  expect(JSON.parse(fillTemplate(whole, fields))).toEqual(placeholders.map((name) => fields[name]));
});

test('numbers keep all digits, and keys are not filled', () => {
  const template = '{ "id": 1234567890123456789, "{rule}" : ["a \\": {value}", "\\\\"] }';
  expect(fillTemplate(template, fields)).toBe(
    '{"id":1234567890123456789,"{rule}":["a \\": 7","\\\\"]}',
  );
});

test('every channel has a valid template, and a faulty one is explained', () => {
  expect(Object.values(defaultTemplates).map(problemIn)).toEqual([
    undefined,
    undefined,
    undefined,
    undefined,
  ]);
  expect(messageOf(problemIn('{"text": {text}}'))).toMatch(/^the template is not valid JSON: /);
  expect(messageOf(problemIn('{"text": "{txt}"}'))).toMatch(
    /^there is no \{txt\}; use \{text\}, \{state\}/,
  );
  expect(messageOf(problemIn(`"${'x'.repeat(4_000)}"`))).toMatch(/at most 4000/);
});

test('a rule sends its own JSON, and a test message can try it before it is saved', async () => {
  const cluster = await startTestCluster();
  const efak = await TestEfak.start(cluster);
  await efak.logIn();
  const received: string[] = [];
  const hook = await cluster.run(
    serveHttp({
      ...cluster.client('hook'),
      address: { host: '', port: 80 },
      handler: async (request) => {
        received.push(await request.text());
        return new Response('ok');
      },
      onError: (error) => received.push(String(error)),
    }),
  );
  const rule = { cluster: 'cluster1', kind: 'active-brokers', threshold: '2', forSeconds: '600' };
  await efak.fetch('POST', '/api/alerts', { ...rule, url: 'http://hook/', channel: 'feishu' });
  const send = async (action: string, template?: string) =>
    await efak.json('POST', `/api/alerts/1/${action}`, { template });
  expect(await send('test', '{"a":"{rule} {limit}"}')).toEqual({ delivery: 'HTTP 200' });
  await send('test');
  expect(await send('template', '{"b":')).toMatchObject({ message: /not valid JSON/ });
  await send('template', '{"b":"{state}"}');
  await send('test');
  await send('template', '');
  await send('test');
  const usual = '{"msg_type":"text","content":{"text":"[TEST] active-brokers "}}';
  expect(received).toEqual(['{"a":"active-brokers 2"}', usual, '{"b":"TEST"}', usual]);
  await hook.close();
  await efak.stop();
});
