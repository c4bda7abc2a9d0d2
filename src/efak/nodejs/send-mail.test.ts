import { createServer, type Socket } from 'node:net';
import { expect, test } from 'vitest';
import { mailAlert } from '../alerts/mail.ts';
import { sendMail } from './send-mail.ts';

/** A small SMTP server that keeps what it receives. Resolves with its port. */
async function listen(received: string[]) {
  const server = createServer((socket) => speak(socket, received));
  await new Promise<void>((resolve) => {
    server.listen(0, '127.0.0.1', resolve);
  });
  const address = server.address();
  const port = typeof address === 'object' && address !== null ? address.port : 0;
  return { port, close: () => server.close() };
}

function speak(socket: Socket, received: string[]): void {
  let isBody = false;
  socket.write('220 test ESMTP\r\n');
  socket.setEncoding('utf8').on('data', (data: string) => {
    for (const line of data.split('\r\n').filter((each) => each !== '')) {
      received.push(line);
      if (isBody && line !== '.') continue;
      isBody = line === 'DATA';
      const answer = line === 'STARTTLS' ? '502 no TLS' : '250 ok';
      socket.write(`${isBody ? '354 go on' : answer}\r\n`);
    }
  });
}

test('an alert arrives as a mail, and only at domains that are allowed', async () => {
  const received: string[] = [];
  const { port, close } = await listen(received);
  const server = { host: '127.0.0.1', port, user: '', password: '', sender: 'efak@example.org' };
  const ports = { send: sendMail, server, hosts: ['example.org'] };
  const text = '[PROBLEM] group-lag [ c, billing ]: current(10), limit(5)';
  expect(await mailAlert(ports, 'ops@example.org, dev@example.org', text)).toBe('sent');
  expect(received).toContain('RCPT TO:<ops@example.org>');
  expect(received).toContain('RCPT TO:<dev@example.org>');
  expect(received).toContain(text);
  expect(await mailAlert(ports, 'x@evil.test', text)).toBe(
    'not sent: add evil.test to efak.alert.hosts',
  );
  // Without TLS, the password stays here.
  const withLogin = { ...ports, server: { ...server, user: 'efak', password: 'secret' } };
  expect(await mailAlert(withLogin, 'ops@example.org', text)).toContain('STARTTLS');
  expect(received.join('\n')).not.toContain('AUTH');
  close();
  expect(await mailAlert({ ...ports, send: undefined }, 'ops@example.org', text)).toContain(
    'a browser tab cannot send mail',
  );
});
