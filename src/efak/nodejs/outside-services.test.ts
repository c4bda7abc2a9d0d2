import { once } from 'node:events';
import { createServer } from 'node:http';
import { expect, onTestFinished, test } from 'vitest';
import { nodeScheduler } from '../../base/host/nodejs/node-scheduler.ts';
import { deliver } from '../alerts/deliver.ts';
import { RestClient } from '../rest/rest-client.ts';
import { postJson } from './post-json.ts';

async function serve(status, body) {
  const requests = [];
  const server = createServer((request, response) => {
    requests.push([request.url, request.headers.authorization]);
    response.writeHead(status, { connection: 'close' }).end(body);
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  onTestFinished(() => void server.close());
  return { url: `http://127.0.0.1:${server.address().port}`, requests };
}

const send = (channel, url) =>
  deliver({ post: postJson, hosts: ['127.0.0.1'] }, { channel, url }, '{}');

test('a login in a webhook’s address is sent as Basic authentication', async () => {
  const { url, requests } = await serve(200, 'thanks');
  expect(await send('webhook', `${url.replace('//', '//bot:p%40ss@')}/hook?a=1`)).toMatchObject({
    outcome: 'sent',
  });
  expect(requests).toEqual([['/hook?a=1', `Basic ${btoa('bot:p@ss')}`]]);
});

test.each([
  ['{"errcode":0}', 'sent'],
  ['<html>Please log in</html>', 'failed'],
  ['{"errcode":660026}', 'too-fast'],
])('DingTalk’s response %s means %s', async (body, outcome) => {
  expect(await send('dingtalk', (await serve(200, body)).url)).toMatchObject({ outcome });
});

test('after HTTP 503, the next address is asked', async () => {
  const [down, up] = [await serve(503, ''), await serve(200, '["sink"]')];
  const list = (...urls) =>
    new RestClient({ send: fetch, scheduler: nodeScheduler }, 'Connect', urls).call('GET', '/');
  expect(await list(down.url, up.url)).toEqual(['sink']);
  await expect(list(down.url)).rejects.toThrow('HTTP 503');
});
