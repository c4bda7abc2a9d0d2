import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { projectRoot } from '../project-root.ts';
import { fetchMavenJars } from './apache-kafka.ts';

const libs = join(projectRoot, '.cache', 'kafka-clients-4.4.0', 'libs');

/** The Java client of Apache Kafka 4.4.0. */
export interface JavaClient {
  /** Compiles and runs a program of `src/kafka/testing/clients`. */
  run(program: string, args: readonly string[]): ChildProcess;
}

/** Finds the client's jars, or fetches them with Maven. Returns the reason when that is not possible. */
export function findJavaClient(options: { fetch: boolean }): JavaClient | { reason: string } {
  if (spawnSync('java', ['-version']).status !== 0) return { reason: 'there is no Java here' };
  if (!existsSync(libs)) {
    if (!options.fetch) return { reason: 'the Java client 4.4.0 has not been fetched' };
    const reason = fetchMavenJars(join('clients-4', 'pom.xml'), libs);
    if (reason !== undefined) return { reason };
  }
  return {
    run(program, args) {
      const source = join(projectRoot, 'src/kafka/testing/clients', `${program}.java`);
      const logLevel = '-Dorg.slf4j.simpleLogger.defaultLogLevel=error';
      return spawn('java', ['-Xmx512M', logLevel, '-cp', join(libs, '*'), source, ...args]);
    },
  };
}
