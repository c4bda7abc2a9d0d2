import { once } from 'node:events';
import { createServer } from 'node:http';
import { openClassroom, readClusterConfig } from '../server/classroom.ts';

// A classroom server without the site, for tests that kill it: `node classroom-process.ts FOLDER PORT`. With
// CLASSROOM_BOOTSTRAP_SERVERS, it shares its events with other servers.
const [, , folder = '', port = '0'] = process.argv;
const { CLASSROOM_BOOTSTRAP_SERVERS: bootstrapServers, CLASSROOM_SECRET: secret } = process.env;
const server = createServer((_, response) => response.writeHead(404).end());
const url = `http://127.0.0.1:${port}`;
const shared =
  bootstrapServers === undefined
    ? undefined
    : { bootstrapServers, url, secret, initialClassCount: 2 };
const config = process.env['CLASSROOM_CLUSTER_CONFIG'];
const cluster = config === undefined ? undefined : await readClusterConfig(config);
await once(server.listen(Number(port), '127.0.0.1'), 'listening');
const { instructorTokens } = await openClassroom(server, { folder, shared, cluster });
process.stdout.write(`open ${instructorTokens.join(' ')}\n`);
