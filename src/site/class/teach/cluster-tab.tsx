import type { VNode } from 'preact';
import { bootstrapPort, clusterHost } from '../../../class/cluster/cluster-address.ts';
import { fill } from '../../../ui/translate.ts';
import { Action } from './requests.tsx';
import type { ViewProps } from './teaching.ts';
import { texts } from './texts.ts';

export function ClusterTab({ view }: ViewProps): VNode {
  const { hasCluster, brokers } = view.room;
  const isOneDown = brokers.some(({ isRunning }) => !isRunning);
  const use = brokers.length === 0 ? texts.namedClusterUse : texts.clusterUse;
  return (
    <div class="teach-sheet class-stack">
      <p>
        {hasCluster
          ? fill(use, { address: `${clusterHost}:${bootstrapPort}` })
          : texts.clusterIntro}
      </p>
      <p>
        <Action
          label={hasCluster ? texts.closeCluster : texts.openCluster}
          message={{ type: 'cluster', isOpen: !hasCluster }}
        />
      </p>
      <p class="class-actions">
        {brokers.map(({ id, isRunning }) => (
          <Action
            key={id}
            label={fill(isRunning ? texts.killBroker : texts.startBroker, { id })}
            disabled={isRunning && isOneDown}
            message={{ type: 'broker', id, isRunning: !isRunning }}
          />
        ))}
      </p>
    </div>
  );
}
