import { resolvePath } from '../../../base/paths.ts';
import type { Machine, Process } from './machine.ts';

/** Those of our presets and of Kafka's sample settings, and Kafka's default. A stopped node does not tell its own. */
const usualDirectories = [
  '/data/kafka',
  '/data/controller',
  '/tmp/kraft-combined-logs',
  '/tmp/kafka-logs',
];
const settingNames = ['log.dirs', 'log.dir', 'metadata.log.dir'];

/**
 * Looks for a file in the log directories of a machine's running nodes, then in the usual ones. If it is in none,
 * returns its path in the first of them.
 */
export async function pathInLogs(machine: Machine, name: string): Promise<string> {
  const nodes = (await machine.processes()).filter(({ javaName }) => javaName === 'Kafka');
  const configured = await Promise.all(nodes.map((node) => directoriesOf(machine, node)));
  const paths = [...configured.flat(), ...usualDirectories].map((each) => `${each}/${name}`);
  for (const path of paths) if ((await machine.stat(path)) !== undefined) return path;
  return paths[0] ?? name;
}

async function directoriesOf(machine: Machine, { command, cwd = '/' }: Process): Promise<string[]> {
  const given = command.find((word) => word.endsWith('.properties'));
  const file = given && resolvePath(cwd, given);
  const hasFile = file !== undefined && (await machine.stat(file)) !== undefined;
  const settings = hasFile ? await machine.properties(file) : undefined;
  return settingNames.flatMap((name) => {
    const override = command.findLast((word) => word.startsWith(`${name}=`));
    const value = override?.slice(name.length + 1) ?? settings?.[name]?.value;
    return value?.split(',').map((directory) => resolvePath(cwd, directory.trim())) ?? [];
  });
}
