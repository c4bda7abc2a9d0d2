import { Admin } from '../../kafka/client/admin/admin.ts';
import type { ClientPorts } from '../../kafka/client/connection/client-ports.ts';
import type { LabViews } from '../model/checks/lab-access.ts';
import { kafkaView } from './kafka-view.ts';
import { machineView, type WatchedMachine } from './machine-view.ts';
import { zooKeeperView } from './zookeeper-view.ts';

/** Port: the lab, seen from outside. */
export interface WatchedLab {
  /** Returns ports whose `localhost` is this machine. */
  portsFor(machine: string): ClientPorts;
  machine(name: string): WatchedMachine;
}

export function labViews(lab: WatchedLab): LabViews {
  return {
    kafka: (servers, machine) =>
      kafkaView((use) => {
        const admin = Admin.create(lab.portsFor(machine), {
          'bootstrap.servers': servers,
          'client.id': 'checker',
          'request.timeout.ms': '5000',
          'default.api.timeout.ms': '5000',
        });
        return use(admin).finally(() => admin.close());
      }),
    zooKeeper: (servers, machine) => zooKeeperView(lab.portsFor(machine), servers),
    machine: (name) => machineView(lab.portsFor(name), name, lab.machine(name)),
  };
}
