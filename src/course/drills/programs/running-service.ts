import type { ProgramContext } from '../../../base/program.ts';
import type { ClientProperties } from '../../../kafka/client/connection/client-config.ts';
import { ConfigError } from '../../../kafka/client/connection/client-errors.ts';
import type { ClientPorts } from '../../../kafka/client/connection/client-ports.ts';

/** What the code of a service gets. */
export interface RunningService {
  readonly name: string;
  readonly ctx: ProgramContext;
  readonly ports: ClientPorts;
  readonly unit: ClientProperties;
  readonly config: ClientProperties;
  /** Aborted when the service is asked to stop. */
  readonly stopping: AbortSignal;
  log(level: 'INFO' | 'WARN' | 'ERROR', message: string): void;
}

/** Returns a setting that the service cannot do without. Throws ConfigError. */
export function required({ config }: RunningService, key: string): string {
  const value = config[key]?.trim();
  if (value) return value;
  throw new ConfigError(`Missing required configuration "${key}" which has no default value.`);
}
