import { javaProcesses } from '../../../kafka/tools/java-processes.ts';
import type { TappedProcess } from '../inspector/tap-messages.ts';
import type { Lane } from './arrow.ts';

const nameLengthMax = 60;

export function laneOf({ machine, pid, command }: TappedProcess, clientId = ''): Lane {
  const [java] = javaProcesses([{ pid, parentPid: 0, command, startedAtMs: 0 }]);
  if (java?.fullName === 'kafka.Kafka') {
    // Two servers on one machine differ in their configuration file.
    const config = baseName(java.args[0]).replace(/\.properties$/, '');
    const program = config === 'server' ? 'Kafka' : config;
    return { id: `${machine} ${config}`, machine, name: machine, program, isServer: true };
  }
  const script = command.find((word) => /\.[cm]?[jt]s$/.test(word));
  const program = java?.shortName ?? baseName(script ?? command[0]);
  const isDefault = clientId === '' || clientId === 'kafkajs';
  const numbered = `${program} ${pid || ''}`.trim();
  const name = (isDefault ? numbered : clientId).slice(0, nameLengthMax);
  // All programs on the learner's computer have the pid 0.
  const id = `${machine} ${pid || name}`;
  return { id, machine, name, program: isDefault ? machine : numbered, isServer: false };
}

function baseName(path = ''): string {
  return path.slice(path.lastIndexOf('/') + 1);
}
