import { existsSync } from 'node:fs';
import { nodeProgramContext } from '../../base/host/nodejs/run-program.ts';
import { StartError } from '../../base/start-error.ts';
import { withSecurityFiles } from '../../kafka/client/connection/security-files.ts';
import { runRegistry } from '../../kafka/embedded/embedded-registry.ts';
import { readPropertiesFile } from '../../kafka/tools/tool.ts';
import { isListening, readBootstrapServers } from './cluster-address.ts';
import { type Command, print, UsageError, untilStopped } from './command.ts';
import { requirePort } from './require-port.ts';

export const schemaRegistry: Command = {
  summary: 'Runs a schema registry on a cluster.',
  flags: {
    'bootstrap-server': ['HOST:PORT', 'required; several with commas'],
    'command-config': ['FILE', "a client's properties, for TLS and the login"],
    port: ['N', 'default: 8081'],
    host: ['ADDRESS', 'default: 127.0.0.1; the registry has no logins'],
    topic: ['NAME', 'stores the schemas; default: _schemas'],
  },
  async run(args) {
    const servers = readBootstrapServers(args);
    const address = {
      host: args.text('host') ?? '127.0.0.1',
      port: args.number('port', 1, 65_535) ?? 8081,
    };
    const clientFile = args.text('command-config');
    if (clientFile !== undefined && !existsSync(clientFile))
      throw new UsageError(`--command-config: there is no file ${clientFile}.`);
    await requirePort(address.host, address.port);
    const ctx = nodeProgramContext([]);
    if (!(await isListening(ctx, servers)))
      throw new StartError(
        `No broker responds at ${servers}. \`brokerlab kafka --schema-registry\` starts both.`,
      );
    const start = async () => {
      const client = {
        ...(await readPropertiesFile(ctx, clientFile)),
        'bootstrap.servers': servers,
      };
      const settings = { 'kafkastore.topic': args.text('topic') ?? '_schemas' };
      return await runRegistry(ctx, await withSecurityFiles(ctx, client), address, settings);
    };
    const registry = await start().catch((cause: Error) => {
      throw new StartError(`The schema registry cannot start: ${cause.message}`, { cause });
    });
    const stopped = untilStopped();
    print(`The schema registry runs at ${registry.url}`);
    await stopped;
    await registry.stop();
    return 0;
  },
};
