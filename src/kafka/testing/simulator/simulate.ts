import { simulateStreams } from '../../../streams/testing/simulator/simulate-streams.ts';
import {
  simulateCluster,
  simulateMigration,
  simulatePowerCuts,
  simulateShareGroup,
  simulateTransactions,
  simulateZooKeeperMode,
} from './cluster/simulate-cluster.ts';
import { simulateCompaction } from './compaction/simulate-compaction.ts';
import { simulateRaft } from './raft/simulate-raft.ts';
import type { Scenario, SimulationOptions, SimulationResult } from './simulation.ts';

/** Simulates one seed of one scenario. */
export function simulate(
  scenario: Scenario,
  options: SimulationOptions,
): Promise<SimulationResult> {
  switch (scenario) {
    case 'raft':
      return simulateRaft(options);
    case 'cluster':
      return simulateCluster(options);
    case 'power':
      return simulatePowerCuts(options);
    case 'transactions':
      return simulateTransactions(options);
    case 'share':
      return simulateShareGroup(options);
    case 'zookeeper':
      return simulateZooKeeperMode(options);
    case 'migration':
      return simulateMigration(options);
    case 'streams':
      return simulateStreams(options);
    case 'compaction':
      return simulateCompaction(options);
  }
}
