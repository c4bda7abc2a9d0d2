import { createTransport } from 'nodemailer';
import type { Mail, MailServer } from '../alerts/mail.ts';

const timeoutMs = 10_000;
const tlsPort = 465;

/** Sends a mail over SMTP. A password is only sent over an encrypted connection. */
export async function sendMail(
  server: MailServer,
  { to, subject, text }: Mail,
): Promise<readonly string[]> {
  const { host, port, user, password: pass, sender, tls } = server;
  const hasLogin = user !== '';
  const transport = createTransport({
    host,
    port,
    secure: port === tlsPort,
    requireTLS: hasLogin,
    ...(hasLogin && { auth: { user, pass } }),
    tls: {
      ...(tls?.trusted && { ca: tls.trusted, allowPartialTrustChain: true }),
      ...(tls?.checksHostName === false && { checkServerIdentity: () => undefined }),
    },
    connectionTimeout: timeoutMs,
    greetingTimeout: timeoutMs,
    socketTimeout: timeoutMs,
  });
  try {
    const { rejected } = await transport.sendMail({ from: sender, to: [...to], subject, text });
    return rejected.map(String);
  } finally {
    transport.close();
  }
}
