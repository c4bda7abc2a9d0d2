import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { createServer as createHttpsServer } from 'node:https';
import { type AddressInfo, createServer, type Server, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { TLSSocket } from 'node:tls';
import { afterAll, describe, expect, onTestFinished, test } from 'vitest';
import { nodeProgramContext } from '../../base/host/nodejs/run-program.ts';
import { ConfigReader } from '../../kafka/client/connection/client-config.ts';
import { readSecurity } from '../../kafka/client/connection/connection-security.ts';
import { bearerToken } from '../../kafka/client/connection/oauth/bearer-token.ts';
import type { OAuthSettings } from '../../kafka/client/connection/oauth/oauth-settings.ts';
import { createCertificates } from '../../testing/processes/certificates.ts';
import { mailAlert } from '../alerts/mail.ts';
import { withConfigFiles } from '../config/config-files.ts';
import { readEfakConfig } from '../config/efak-config.ts';
import { sendMail } from './send-mail.ts';

const cwd = mkdtempSync(join(tmpdir(), 'private-authority-'));
afterAll(() => rmSync(cwd, { recursive: true }));
const ports = { ...nodeProgramContext([]), cwd, env: {} };

function identity() {
  const pem = readFileSync(join(cwd, 'broker.pem'));
  return { key: pem, cert: pem };
}

async function listen(server: Server): Promise<number> {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  return (server.address() as AddressInfo).port;
}

async function configOf(settings: Readonly<Record<string, string>>) {
  const cluster = { 'efak.zk.cluster.alias': 'c', 'c.efak.bootstrap.servers': 'localhost:9092' };
  return (await withConfigFiles(readEfakConfig({ ...cluster, ...settings }), ports)).config;
}

/** Speaks SMTP with STARTTLS, and stores the lines that it receives. */
function relay(socket: Socket, received: string[]): void {
  const replies: Record<string, string> = {
    EHLO: '250-test\r\n250 AUTH PLAIN',
    STARTTLS: '220 ok',
    AUTH: '235 ok',
    DATA: '354 ok',
  };
  let isBody = false;
  const lines = createInterface({ input: socket, crlfDelay: Infinity });
  for (const each of [socket, lines]) each.on('error', () => socket.destroy());
  lines.on('line', (line) => {
    received.push(line);
    if (isBody && line !== '.') return;
    isBody = line === 'DATA';
    socket.write(`${replies[line.split(' ')[0]] ?? '250 ok'}\r\n`);
    if (line === 'STARTTLS')
      relay(new TLSSocket(socket, { isServer: true, ...identity() }), received);
  });
}

describe.skipIf(createCertificates(cwd) === undefined)('with a private authority', () => {
  test('a token endpoint gets the secret only if the login module trusts it', async () => {
    const logins: unknown[] = [];
    const port = await listen(
      createHttpsServer(identity(), (request, response) => {
        logins.push(request.headers.authorization);
        response.end('{"access_token":"issued"}');
      }),
    );
    const tokenWith = async (option: string) => {
      const config = await configOf({
        'c.efak.sasl.enable': 'true',
        'c.efak.sasl.mechanism': 'OAUTHBEARER',
        'c.efak.sasl.oauthbearer.token.endpoint.url': `https://127.0.0.1:${port}/token`,
        'c.efak.sasl.jaas.config': `M required clientId=app clientSecret=s3 ${option};`,
      });
      const { sasl } = readSecurity(new ConfigReader(config?.clusters[0]?.client ?? {}));
      return await bearerToken(ports, sasl as OAuthSettings);
    };
    await expect(tokenWith('')).rejects.toThrow(/OAuth token from https:.*unable to verify/);
    expect(await tokenWith('ssl.truststore.location="ca.pem"')).toMatchObject({ value: 'issued' });
    expect(logins).toEqual([`Basic ${btoa('app:s3')}`]);
  });

  test('a mail relay gets the password and the alert only if EFAK trusts it', async () => {
    const received: string[] = [];
    const port = await listen(
      createServer((socket) => {
        socket.write('220 test\r\n');
        relay(socket, received);
      }),
    );
    const sendWith = async (store: string) => {
      const config = await configOf({
        'efak.mail.server.host': '127.0.0.1',
        'efak.mail.server.port': `${port}`,
        'efak.mail.username': 'efak@example.org',
        'efak.mail.password': 's3',
        'efak.mail.ssl.truststore.location': store,
      });
      const mail = { send: sendMail, server: config?.mail, hosts: ['example.org'] };
      return await mailAlert(mail, 'ops@example.org', 'lag');
    };
    expect(await sendWith('')).toContain('unable to verify');
    expect(received.join()).not.toContain('AUTH');
    expect(await sendWith('ca.pem')).toBe('sent');
    expect(received).toContain(`AUTH PLAIN ${btoa('\0efak@example.org\0s3')}`);
    expect(received).toContain('lag');
  });
});
