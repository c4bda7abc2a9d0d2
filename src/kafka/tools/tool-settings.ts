import type { ClientProperties } from '../client/connection/client-config.ts';
import type { ClientPorts } from '../client/connection/client-ports.ts';
import { fileContentName } from '../client/connection/security-files.ts';
import {
  type ClientKind,
  clientNames,
  settingNames,
  unknownSettingWarning,
} from '../client/connection/setting-names.ts';
import { configClasses } from '../client/connection/unused-settings.ts';

/**
 * Warns of each name that none of a tool's clients knows. Kafka's tools hide this message, because
 * its level is INFO. The clients do not check this themselves: applications mix their own settings in.
 */
export function warnOfUnknownSettings(
  { logger }: ClientPorts,
  kinds: readonly [ClientKind, ...ClientKind[]],
  properties: ClientProperties,
): void {
  const known = kinds.flatMap((kind) => settingNames[kind]);
  for (const name of Object.keys(properties)) {
    if (known.includes(name) || fileContentName.test(name)) continue;
    const warning = clientNames.includes(name)
      ? `${name} has no effect: it is not a setting of the ${kinds[0]} client.`
      : unknownSettingWarning(name, known);
    logger?.log('WARN', configClasses[kinds[0]], warning);
  }
}
