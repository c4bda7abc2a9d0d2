import type { AlertRule } from './alert-rule.ts';
import { foreignHost } from './foreign-host.ts';
import { recipientsIn } from './mail.ts';

/** The settings that decide where alerts can go. */
export interface DeliverySettings {
  /** From `efak.alert.hosts`. Without this list, a user could make the monitor reach any host of its network. */
  readonly hosts: readonly string[];
  /** Why no mail can be sent. Undefined if it can. */
  readonly mailObstacle: string | undefined;
}

/** Returns why the settings let no alert reach this address. Undefined if they allow it. */
export function obstacleTo(
  { channel, url }: Pick<AlertRule, 'channel' | 'url'>,
  { hosts, mailObstacle }: DeliverySettings,
): string | undefined {
  if (channel === 'email' && mailObstacle !== undefined) return mailObstacle;
  const wanted = hostsIn(channel, url);
  if (wanted === undefined) return 'the rule has no valid address';
  const foreign = foreignHost(wanted, hosts);
  return foreign === undefined ? undefined : `add ${foreign} to efak.alert.hosts`;
}

function hostsIn(channel: AlertRule['channel'], url: string): readonly string[] | undefined {
  if (channel === 'email') return recipientsIn(url)?.map((address) => address.replace(/.*@/, ''));
  return /^https?:/i.test(url) && URL.canParse(url) ? [new URL(url).hostname] : undefined;
}
