import { useSignal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import { fill } from '../../ui/translate.ts';
import type { LiveSnapshot } from '../api/cluster-routes.ts';
import { type ClusterSnapshot, wholeLags } from '../collect/cluster-snapshot.ts';
import type { TrendPoint } from '../collect/monitor.ts';
import { Navigation } from './navigation.tsx';
import { errorWords, path, type Session, shownMoment, text } from './page-state.ts';
import { listen } from './server.ts';
import { AlertsView } from './views/alerts-view.tsx';
import { AuditView } from './views/audit-view.tsx';
import { BrokerView } from './views/broker-view.tsx';
import { BrokersView } from './views/brokers-view.tsx';
import { ConnectView } from './views/connect-view.tsx';
import { GroupView } from './views/group-view.tsx';
import { GroupsView } from './views/groups-view.tsx';
import { LogDirsView } from './views/log-dirs-view.tsx';
import { MovesView } from './views/moves-view.tsx';
import { Overview } from './views/overview.tsx';
import { SchemasView, SubjectView } from './views/schemas-view.tsx';
import { SecurityView } from './views/security-view.tsx';
import { SqlView } from './views/sql-view.tsx';
import { TopicView } from './views/topic-view.tsx';
import { TopicsView } from './views/topics-view.tsx';
import { TransactionsView } from './views/transactions-view.tsx';
import { UsersView } from './views/users-view.tsx';
import { ZooKeeperView } from './views/zookeeper-view.tsx';

const trendPointsMax = 300;

/** Shows the cluster from the URL, or the first one, with its newest snapshot. */
export function Cluster({ session }: { session: Session }) {
  const { clusters } = session;
  const [, wished = '', view = '', name = '', tab = ''] = path.value
    .split('/')
    .map(decodeURIComponent);
  const alias = clusters.includes(wished) ? wished : (clusters[0] ?? '');
  const snapshot = useSignal<LiveSnapshot | undefined>(undefined);
  const trend = useSignal<readonly TrendPoint[]>([]);
  const isConnected = useSignal(true);
  useEffect(() => {
    const stop = new AbortController();
    void listen(`/api/clusters/${encodeURIComponent(alias)}/live`, stop.signal, {
      onConnected: (isNow) => {
        isConnected.value = isNow;
      },
      onEvent: (event, data) => {
        if (event === 'trend') trend.value = data as readonly TrendPoint[];
        if (event !== 'snapshot') return;
        snapshot.value = data as LiveSnapshot;
        trend.value = withSnapshot(trend.value, snapshot.value);
      },
    });
    return () => stop.abort();
  }, [alias]);
  const current = snapshot.value?.alias === alias ? snapshot.value : undefined;
  const address = { alias, view, name, tab };
  return (
    <div class="shell">
      <Navigation user={session} alias={alias} view={view} snapshot={current} />
      <main>
        {!isConnected.value && <Notice>{text.disconnected}</Notice>}
        {current && <StateNotice snapshot={current} />}
        {current && (
          <View
            key={alias}
            {...address}
            snapshot={current}
            trend={trend.value}
            isConnected={isConnected.value}
          />
        )}
      </main>
    </div>
  );
}

interface ViewProps {
  readonly alias: string;
  readonly view: string;
  readonly name: string;
  readonly tab: string;
  readonly isConnected: boolean;
  readonly snapshot: LiveSnapshot;
  readonly trend: readonly TrendPoint[];
}

function View({ alias, view, name, tab, snapshot, trend, isConnected }: ViewProps) {
  const shared = { alias, tick: snapshot.atMs };
  if (view === 'users') return <UsersView />;
  if (view === 'audit') return <AuditView />;
  if (view === 'zookeeper') return <ZooKeeperView {...shared} />;
  if (view === 'connectors') return <ConnectView {...shared} name={name} />;
  if (isUnread(snapshot, view)) return null;
  switch (view) {
    case 'topics':
      return name === '' ? (
        <TopicsView {...shared} brokers={snapshot.brokers.length} />
      ) : (
        <TopicView key={name} {...shared} topic={name} tab={tab} />
      );
    case 'groups':
      return name === '' ? (
        <GroupsView {...shared} />
      ) : (
        <GroupView key={name} alias={alias} groupId={name} snapshot={snapshot} trend={trend} />
      );
    case 'brokers':
      return name === '' ? (
        <BrokersView snapshot={snapshot} />
      ) : (
        <BrokerView key={name} snapshot={snapshot} id={name} tab={tab} />
      );
    case 'schemas':
      return name === '' ? (
        <SchemasView alias={alias} />
      ) : (
        <SubjectView key={name} alias={alias} subject={name} />
      );
    case 'moves':
      return <MovesView snapshot={snapshot} />;
    case 'log-dirs':
      return <LogDirsView {...shared} />;
    case 'transactions':
      return <TransactionsView {...shared} />;
    case 'security':
      return <SecurityView alias={alias} />;
    case 'alerts':
      return <AlertsView {...shared} />;
    case 'sql':
      return <SqlView alias={alias} topic={snapshot.topics[0]?.name} />;
    default:
      return <Overview snapshot={snapshot} trend={trend} isConnected={isConnected} />;
  }
}

/** The view would say that the cluster has no topics and no groups, so only the cause is shown. */
function isUnread({ state, answeredAtMs }: ClusterSnapshot, view: string): boolean {
  if (state === 'unconfigured') return true;
  return answeredAtMs === undefined && view !== 'alerts';
}

/** Adds a snapshot to the trend, unless the server's trend already contains it. */
function withSnapshot(
  trend: readonly TrendPoint[],
  snapshot: ClusterSnapshot,
): readonly TrendPoint[] {
  const { atMs, state, recordsPerSecond, trouble } = snapshot;
  const groups = [...snapshot.groups, ...(trouble?.groups ?? [])];
  if (state !== 'answering' || atMs <= (trend.at(-1)?.atMs ?? 0)) return trend;
  const point = { atMs, recordsPerSecond, lag: wholeLags(groups) };
  return [...trend, point].slice(-trendPointsMax);
}

function StateNotice({ snapshot }: { snapshot: ClusterSnapshot }) {
  const { state, alias, atMs, answeredAtMs = atMs, advice, refusal } = snapshot;
  if (refusal !== undefined) {
    const lead =
      state === 'answering' ? text.partlyRefused : fill(text.refused, { cluster: alias });
    return (
      <Notice>
        <strong>{lead}</strong> {errorWords(refusal)}
      </Notice>
    );
  }
  if (state === 'answering') return null;
  return (
    <Notice>
      {fill(text[state], { cluster: alias, time: shownMoment(answeredAtMs) })}
      {advice !== undefined && (
        <>
          {' '}
          {text.advice} <code>{advice}</code>
        </>
      )}
    </Notice>
  );
}

function Notice({ children }: { children: preact.ComponentChildren }) {
  return (
    <p class="notice" role="status">
      {children}
    </p>
  );
}
