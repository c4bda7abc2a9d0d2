import type { Disposable } from '../../base/disposable.ts';
import type { ClientProperties } from '../../kafka/client/connection/client-config.ts';
import type { ClientPorts } from '../../kafka/client/connection/client-ports.ts';
import type { StateFolder } from '../state/state-database.ts';

/** The functions that the surrounding program provides to an application. */
export interface StreamsHost extends ClientPorts {
  /** Writes a line to standard output. */
  print(line: string): void;
  /** Keeps the program running until the result is disposed. */
  keepAlive(): Disposable;
  /** Calls `close` when the program is asked to end (Ctrl-C, SIGTERM), and waits for it. */
  onShutdown(close: () => Promise<unknown>): Disposable;
  /** Opens the folder of an application's stores. Missing on hosts without a disk. */
  readonly stateFolder?: ((path: string) => StateFolder) | undefined;
  /** Adds the contents of the key stores and the JAAS file. Missing on hosts without files. */
  readonly withSecurityFiles?: (properties: ClientProperties) => Promise<ClientProperties>;
  /** Reports an error that ended the application: to `report`, or else to standard error. */
  fail(error: unknown, report?: (text: string) => void): void;
}
