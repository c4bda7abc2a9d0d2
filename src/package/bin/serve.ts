// Serves dist/ at http://HOST:PORT. If the port is in use, tries the next one. With `--classroom`,
// also opens a class. The server then listens on all addresses of the machine, unless HOST is set.
// `--tls` encrypts with a certificate of our own, or with the files TLS_CERT and TLS_KEY.

import { StartError } from '../../base/start-error.ts';
import { serveCourse } from '../server/serve-course.ts';
import { readServerSettings } from '../server/server-settings.ts';

try {
  const settings = readServerSettings(process.argv.slice(2), process.env);
  const course = await serveCourse(settings, process.env, console.log);
  const close = () => void course.close().finally(() => process.exit(0));
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.once(signal, close);
} catch (error) {
  if (!(error instanceof StartError)) throw error;
  console.error(error.message);
  process.exit(1);
}
