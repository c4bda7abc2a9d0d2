import type { TlsClientSettings } from '../../base/tls.ts';
import { foreignHost } from './foreign-host.ts';

/** The SMTP server from `efak.mail.*`. */
export interface MailServer {
  readonly host: string;
  readonly port: number;
  /** '' if the server needs no login. */
  readonly user: string;
  readonly password: string;
  readonly sender: string;
  readonly tls?: TlsClientSettings | undefined;
}

export interface Mail {
  readonly to: readonly string[];
  readonly subject: string;
  readonly text: string;
}

/**
 * Sends a mail, and returns the recipients that the server refused. Rejects if no recipient gets it.
 */
export type SendMail = (server: MailServer, mail: Mail) => Promise<readonly string[]>;

export interface MailPorts {
  /** Undefined where the host cannot open SMTP connections, as in a browser tab. */
  readonly send: SendMail | undefined;
  /** Undefined if `efak.mail.server.host` is not set. */
  readonly server: MailServer | undefined;
  /** The hosts from `efak.alert.hosts`. Here they are the domains of the recipients. */
  readonly hosts: readonly string[];
}

const recipientsMax = 10;
const addressPattern = /^[\w.+-]{1,64}@([\w.-]{1,190})$/;

/** Returns the addresses in a list with commas. Undefined if one is not valid. */
export function recipientsIn(text: string): readonly string[] | undefined {
  const addresses = text.split(/[,，]/).map((address) => address.trim());
  const areValid = addresses.every((address) => addressPattern.test(address));
  return areValid && addresses.length <= recipientsMax ? addresses : undefined;
}

/** Returns why no mail can be sent. Undefined if it can. */
export function whyNoMail({ send, server }: Omit<MailPorts, 'hosts'>): string | undefined {
  if (send === undefined) return 'EFAK in a browser tab cannot send mail; use a webhook';
  return server === undefined ? 'set efak.mail.server.host' : undefined;
}

/** Sends an alert by e-mail. Resolves with `sent` or with the reason why it was not sent. */
export async function mailAlert(
  { send, server, hosts }: MailPorts,
  addresses: string,
  text: string,
): Promise<string> {
  if (send === undefined || server === undefined) return `not sent: ${whyNoMail({ send, server })}`;
  const to = recipientsIn(addresses) ?? [];
  const domains = to.map((address) => addressPattern.exec(address)?.[1] ?? '');
  const foreign = foreignHost(domains, hosts);
  if (foreign !== undefined) return `not sent: add ${foreign} to efak.alert.hosts`;
  try {
    const refused = await send(server, { to, subject: `EFAK: ${text.slice(0, 150)}`, text });
    return refused.length === 0 ? 'sent' : `sent, but not to ${refused.join(', ')}`;
  } catch (error) {
    return error instanceof Error ? error.message : String(error);
  }
}
