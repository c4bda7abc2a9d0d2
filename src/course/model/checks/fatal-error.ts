import type { Machine } from './machine.ts';

/** Each start with `-daemon` empties this file. */
const outputPath = '$KAFKA_HOME/logs/kafkaServer.out';
const fatalEntry =
  /^\[.*?\] (?:ERROR|FATAL) (?:Exiting Kafka|Encountered fatal fault).*\n(?!\[)(.+)/gm;

/** Returns the exception with which the machine's last Kafka daemon has exited, if it has. */
export async function fatalErrorOn(machine: Machine): Promise<string | undefined> {
  if ((await machine.stat(outputPath)) === undefined) return undefined;
  return fatalErrorIn(await machine.read(outputPath));
}

/** Returns the exception of the last fatal entry in a server's output. */
export function fatalErrorIn(output: string): string | undefined {
  const [, exception] = [...output.matchAll(fatalEntry)].at(-1) ?? [];
  return exception?.replace(/^(\w+\.)+(?=\w+:)/, '');
}
