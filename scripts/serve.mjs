// Serves dist/ at http://HOST:PORT. If the port is in use, tries the next one. With `--classroom`,
// also opens a class. The server then listens on all addresses of the machine, unless HOST is set.
// `--tls` encrypts with a certificate of our own, or with the files TLS_CERT and TLS_KEY.
import { hostname, networkInterfaces } from 'node:os';
import { join } from 'node:path';
import { fail, root } from './lib.mjs';
import { createSiteServer, readVerifiedSteps } from './site-server.mjs';

const portsTried = 20;
const isClassroom = process.argv.includes('--classroom');
const host = process.env.HOST ?? (isClassroom ? '0.0.0.0' : '127.0.0.1');
const firstPort = Number(process.env.PORT ?? 4321);
if (!Number.isInteger(firstPort) || firstPort < 0 || 65535 < firstPort) {
  fail(`PORT must be a number from 0 to 65535, but is '${process.env.PORT}'.`);
}

const folder = process.env.CLASSROOM_FOLDER ?? join(root, '.classroom');
const certificate = await certificateOf(process.env);
let classroom;
const classServers = isClassroom ? () => classroom?.servers ?? [] : undefined;
const server = createSiteServer({ certificate, classServers });
const port = await listen(firstPort);
if (isClassroom) await serveClass();
else console.log(`Brokerlab is served at ${originOf(host === '127.0.0.1' ? 'localhost' : host)}`);

/** Listens on the first free port and returns it. */
async function listen(port) {
  const error = await new Promise((resolve) => {
    server.once('error', resolve);
    server.listen(port, host, () => resolve(undefined));
  });
  server.removeAllListeners('error');
  if (error === undefined) return server.address().port;
  if (error.code !== 'EADDRINUSE') fail(`Cannot listen on ${host}:${port}: ${error.message}`);
  if (firstPort + portsTried <= port) {
    fail(`Ports ${firstPort} to ${port} are all taken. Set PORT.`);
  }
  console.log(`Port ${port} is taken; trying ${port + 1}.`);
  return listen(port + 1);
}

async function serveClass() {
  const [{ openClassroom, readClusterConfig }, { inLargeType }, { renderUnicodeCompact }] =
    await Promise.all([
      import('../src/bin/classroom.ts'),
      import('../src/classroom/large-type.ts'),
      import('uqr'),
    ]);
  const origin = process.env.CLASSROOM_URL ?? originOf(host === '0.0.0.0' ? lanAddress() : host);
  const config = process.env.CLASSROOM_CLUSTER_CONFIG;
  const refuse = (error) => fail(`CLASSROOM_CLUSTER_CONFIG: ${error.message}`);
  classroom = await openClassroom(server, {
    folder,
    cluster: config === undefined ? undefined : await readClusterConfig(config).catch(refuse),
    verifiedSteps: readVerifiedSteps(),
    shared: sharedCluster(process.env, origin),
    retentionDays: number('CLASSROOM_DAYS', { value: 30, max: 3650 }),
  });
  const joinUrl = `${origin}/class`;
  // With several rooms, each has its own code.
  const { instructorTokens } = classroom;
  const code = instructorTokens.length === 1 ? classroom.joinCode : '';
  const links = instructorTokens.map((token) => `${origin}/en/class/teach/#${token}`);
  console.log(`
Your class is open.

  Learners open   ${joinUrl}
  and type        ${code || 'the code that your page shows'}

${inWideType(joinUrl)}

${inLargeType(code)}

${renderUnicodeCompact(`${joinUrl}#${code}`)}

  You open        ${links.join('\n                  ')}
  Keep this link to yourself: it controls the class.

Everybody in this network can reach this server. ${encryption()}
Press Ctrl-C to close the class. It continues where it was when you start it again.
`);
  const close = () => classroom.close().finally(() => process.exit(0));
  for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, close);
}

/** Returns a bold line of double width (DECDWL). Terminals without double width show it bold. */
function inWideType(text) {
  return process.stdout.isTTY ? `\u001b#6\u001b[1m ${text}\u001b[0m` : `  ${text}`;
}

function encryption() {
  if (certificate === undefined) {
    return 'Traffic is not encrypted, so use no password that you use elsewhere.';
  }
  return `Traffic is encrypted. A browser that warns must show this fingerprint (SHA-256):
${certificate.fingerprint}`;
}

/** Returns the certificate that was given or is our own. Undefined without TLS. */
async function certificateOf({ TLS_CERT, TLS_KEY }) {
  const isGiven = TLS_CERT !== undefined || TLS_KEY !== undefined;
  if (!isGiven && !process.argv.includes('--tls')) return undefined;
  const { ownCertificate, readCertificate } = await import('../src/bin/certificate.ts');
  if (!isGiven) return ownCertificate(folder, ['localhost', hostname(), lanAddress()]);
  if (TLS_CERT === undefined || TLS_KEY === undefined) {
    fail('TLS needs two files: the certificate in TLS_CERT and its key in TLS_KEY.');
  }
  return readCertificate(TLS_CERT, TLS_KEY).catch((error) => fail(`No TLS: ${error.message}`));
}

/** Returns the Kafka cluster that keeps the events. Undefined if a broker in this process does. */
function sharedCluster(env, url) {
  const { CLASSROOM_BOOTSTRAP_SERVERS: bootstrapServers, CLASSROOM_SECRET: secret } = env;
  if (bootstrapServers === undefined) return undefined;
  if (secret !== undefined && secret.length < 16) {
    fail('CLASSROOM_SECRET must have at least 16 characters. `openssl rand -hex 16` makes one.');
  }
  const roomCount = number('CLASSROOM_ROOMS', { value: 1, max: 30 });
  return { bootstrapServers, url, secret, roomCount };
}

/** Reads a setting from the environment. */
function number(name, { value, max }) {
  const text = process.env[name] ?? String(value);
  const read = Number(text);
  if (Number.isInteger(read) && 1 <= read && read <= max) return read;
  return fail(`${name} must be a whole number from 1 to ${max}, but is '${text}'.`);
}

function originOf(name) {
  return `${certificate === undefined ? 'http' : 'https'}://${name}:${port}`;
}

/** Returns the address under which other machines in the network can reach this one. */
function lanAddress() {
  const addresses = Object.values(networkInterfaces()).flat();
  return (
    addresses.find(({ family, internal }) => family === 'IPv4' && !internal)?.address ?? 'localhost'
  );
}

if (!isClassroom)
  for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit(0));
