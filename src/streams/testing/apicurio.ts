import { spawn, spawnSync } from 'node:child_process';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { freePort } from '../../base/host/nodejs/free-port.ts';
import { eventually } from '../../testing/eventually.ts';
import { atExit } from '../../testing/processes/at-exit.ts';
import { fillOnce } from '../../testing/processes/fill-once.ts';
import { defaultJdkEnv } from '../../testing/processes/reference-jdk.ts';
import { projectRoot } from '../../testing/project-root.ts';

const version = '3.3.3';
const home = join(projectRoot, '.cache', `apicurio-${version}`);

/** Finds the schema registry Apicurio. Maven downloads it on first use. */
export function findApicurio(): { readonly jar: string } | { readonly reason: string } {
  const jar = join(home, 'quarkus-run.jar');
  if (spawnSync('java', ['-version']).status !== 0) return { reason: 'there is no Java here' };
  const reason = fillOnce(home, (partial) => {
    const artifact = `-Dartifact=io.apicurio:apicurio-registry-app:${version}:tar.gz:all`;
    const archive = `apicurio-registry-app-${version}-all.tar.gz`;
    const run = (program: string, ...args: string[]) =>
      spawnSync(program, args, { cwd: partial }).status === 0;
    if (
      !run('mvn', '-q', '-B', 'dependency:copy', artifact, `-DoutputDirectory=${partial}`) ||
      !run('tar', 'xzf', archive)
    )
      return 'Maven could not fetch Apicurio';
    rmSync(join(partial, archive));
    return undefined;
  });
  return reason === undefined ? { jar } : { reason };
}

/** Starts a registry that keeps its schemas in memory. `url` is that of Confluent's API. */
export async function startApicurio(jar: string): Promise<{ readonly url: string; stop(): void }> {
  const port = await freePort();
  const options = [
    '-XX:TieredStopAtLevel=1',
    '-Dquarkus.http.host=127.0.0.1',
    `-Dquarkus.http.port=${port}`,
    // Its health checks have a server of their own, by default on port 9000 of all addresses.
    '-Dquarkus.management.host=127.0.0.1',
    '-Dquarkus.management.port=0',
  ];
  // Apicurio needs Java 21 or later.
  const child = spawn('java', [...options, '-jar', jar], { stdio: 'ignore', env: defaultJdkEnv() });
  const exitTask = atExit(() => child.kill('SIGKILL'));
  const url = `http://127.0.0.1:${port}/apis/ccompat/v8`;
  const isUp = () =>
    fetch(`${url}/subjects`).then(
      ({ ok }) => ok,
      () => false,
    );
  await eventually(isUp, (holds) => holds || child.exitCode !== null, 240_000);
  if (child.exitCode !== null) throw new Error(`Apicurio has ended with status ${child.exitCode}`);
  return {
    url,
    stop: () => {
      exitTask.dispose();
      child.kill('SIGKILL');
    },
  };
}
