import { expect, test } from 'vitest';
import { writeFileAtomically } from '../base/file-system.ts';
import { parseObject, propertiesIn } from './rest/read-request.ts';
import { VirtualConnect } from './testing/virtual-connect.ts';

const source = { 'connector.class': 'FileStreamSource', file: '/data/in.txt', topic: 'lines' };

test('the log names unread settings, a rotated file and a foreign encoding', async () => {
  const connect = await VirtualConnect.start();
  await connect.run(async (user) => {
    const { output } = await connect.startWorker('standalone', {
      settings: 'key.converter.schema.enable=false',
    });
    const printed = (text: string) => user.until(async () => output.stdout.includes(text));
    await user.append('in.txt', 'old\n');
    await user.call('PUT /connectors/in/config', {
      ...source,
      'bach.size': '1',
      'value.converter.schemas.enable': 'false',
    });
    await user.call('PUT /connectors/out/config', {
      'connector.class': 'FileStreamSink',
      topics: 'lines',
    });
    await printed('\nold\n');
    await writeFileAtomically(
      connect.files,
      '/data/in.txt',
      Buffer.from('new\n\xb2\xe8\n', 'latin1'),
    );
    await printed('\nnew\n');
    for (const text of [
      'mean key.converter.schemas.enable?',
      'mean batch.size?',
      'also sets value.converter',
      'was replaced',
      'not UTF-8',
    ])
      expect(output.stdout).toContain(text);
  });
});

test('a refusal is short, and repeats no password', async () => {
  const connect = await VirtualConnect.start();
  await connect.run(async (user) => {
    await connect.startWorker('standalone');
    const transforms = Array.from({ length: 101 }, (_, at) => at).join();
    expect(
      JSON.stringify(await user.call('PUT /connectors/a/config', { ...source, transforms })),
    ).toContain('may have 100 transforms');
    for (const url of [
      'mysql://db/a?password=sesame',
      'postgresql://app:sesame@db',
      'sqlserver://db;PWD={a sesame}',
      'oracle:thin:app/sesame@db',
    ])
      for (const route of ['connectors/a/config', 'connector-plugins/JdbcSource/config/validate']) {
        const response = JSON.stringify(
          await user.call(`PUT /${route}`, {
            'connector.class': 'JdbcSource',
            'connection.url': `jdbc:${url}`,
          }),
        );
        expect(response).toContain('only SQLite');
        expect(response).not.toContain('sesame');
      }
  });
});

test('a number in a request keeps its digits', () => {
  expect(propertiesIn(parseObject('{"a": 9007199254740993, "b": 1.10, "c": "\\" 1.0"}'))).toEqual({
    a: '9007199254740993',
    b: '1.10',
    c: '" 1.0',
  });
});

test('on request, no configuration shows a secret, and a script can send back what it has read', async () => {
  const connect = await VirtualConnect.start();
  await connect.run(async (user) => {
    const settings = 'brokerlab.rest.hide.secrets=true';
    const worker = await connect.startWorker('distributed', { settings });
    const secrets = {
      'connection.password': 'sesame',
      'admin.override.sasl.jaas.config': 'a.Login required password="sesame";',
      'value.converter.schema.registry.url': 'http://app:sesame@registry',
    };
    const created = await user.call('PUT /connectors/a/config', { ...source, ...secrets });
    await user.until(async () => (await user.call('GET /connectors/a/tasks')).body.length);
    expect(JSON.stringify(created)).not.toContain('sesame');
    for (const path of ['?expand=info', '/a', '/a/config', '/a/tasks', '/a/tasks-config'])
      expect(JSON.stringify(await user.call(`GET /connectors${path}`))).not.toContain('sesame');

    const { body: read } = await user.call('GET /connectors/a/config');
    const put = async (name: string, more = {}) =>
      (await user.call(`PUT /connectors/${name}/config`, { ...read, name, ...more })).status;
    expect(await put('a', { topic: 'other' })).toBe(200);
    expect(await put('copy')).toBe(201);
    await user.call('DELETE /connectors/a');
    expect(await put('a')).toBe(201);
    expect(await put('a', { 'connection.password': '[hidden:unknown]' })).toBe(400);

    worker.signal('SIGTERM');
    await worker.exited;
    await connect.startWorker('distributed');
    for (const name of ['a', 'copy'])
      expect((await user.call(`GET /connectors/${name}/config`)).body).toMatchObject(secrets);
  });
});

test('a script may write a whole number as a float', () => {
  expect(parseObject('{"position": 8.0, "n": 1e3, "transforms.a.static.value": 1.0}')).toEqual({
    position: 8,
    n: 1000,
    'transforms.a.static.value': '1.0',
  });
});
