import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { fetchStreamsJars } from '../../../testing/processes/apache-kafka.ts';
import { defaultJdkEnv } from '../../../testing/processes/reference-jdk.ts';
import { type Rows, rows as usualRows } from './programs.ts';

/**
 * Runs programs with Kafka Streams 3.8.0 in one JVM. The result of one that javac rejects is 'rejected', the message
 * and its line.
 */
export function runJava(programs: readonly string[], rows: Rows = usualRows): string[][] {
  const libs = fetchStreamsJars();
  const cwd = mkdtempSync(join(tmpdir(), 'java-judge-'));
  try {
    const classes = programs.map((java, i) => {
      const name = /public (?:final )?class (\w+)/.exec(java)![1];
      const judged = java
        .replace(/^package .*/m, '')
        .replace('new KafkaStreams(', 'judge.Judge.create(');
      mkdirSync(join(cwd, `${i}`));
      writeFileSync(join(cwd, `${i}`, `${name}.java`), judged);
      return name;
    });
    writeFileSync(join(cwd, 'input.json'), JSON.stringify({ classes, rows }));
    const classPath = ['-cp', [join(libs, '*'), '.'].join(delimiter)];
    execFileSync('javac', [...classPath, '-d', '.', join(import.meta.dirname, 'Judge.java')], {
      cwd,
    });
    execFileSync(
      'java',
      [
        '-XX:TieredStopAtLevel=1',
        '--enable-native-access=ALL-UNNAMED',
        '-Dfile.encoding=UTF-8',
        '-Duser.timezone=UTC',
        ...classPath,
        'judge.Judge',
      ],
      { cwd, env: defaultJdkEnv() },
    );
    return JSON.parse(readFileSync(join(cwd, 'output.json'), 'utf8'));
  } finally {
    rmSync(cwd, { recursive: true });
  }
}
