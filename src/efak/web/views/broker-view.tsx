import { fill } from '../../../ui/translate.ts';
import type { BrokerLoad, BrokerTopic } from '../../api/broker-routes.ts';
import type { ClusterSnapshot } from '../../collect/cluster-snapshot.ts';
import type { ShownConfig } from '../../collect/shown-configs.ts';
import { figure } from '../controls/cells.ts';
import { Facts } from '../controls/facts.tsx';
import { Link } from '../controls/link.tsx';
import { PageHead } from '../controls/page-head.tsx';
import { SearchList } from '../controls/search-list.tsx';
import { Table } from '../controls/table.tsx';
import { Tag } from '../controls/tag.tsx';
import { can, shownBytes, shownNumber, text, textNamed } from '../page-state.ts';
import { shownSetting } from '../settings/setting-row.tsx';
import { useLoad } from '../use-load.ts';
import { brokerTag } from './brokers-view.tsx';
import { LogDirs } from './log-dirs-view.tsx';

interface Props {
  readonly snapshot: ClusterSnapshot;
  readonly id: string;
  readonly tab: string;
}

const everyMs = 5_000;

/** Shows one broker: its load, its directories, its topics and its settings. */
export function BrokerView({ snapshot, id, tab }: Props) {
  const { alias, brokers, atMs } = snapshot;
  const address = `/${alias}/brokers/${encodeURIComponent(id)}`;
  const tick = Math.floor(atMs / everyMs);
  const broker = brokers.find(({ nodeId }) => `${nodeId}` === id);
  const { data } = useLoad<readonly BrokerLoad[]>(`/api/clusters/${alias}/brokers`, tick);
  const load = data.value?.find(({ nodeId }) => `${nodeId}` === id);
  const isSummary = tab !== 'settings';
  return (
    <>
      <PageHead
        title={fill(text.brokerNamed, { node: id })}
        parent={{ to: `/${alias}/brokers`, label: text.brokers }}
      >
        {broker && brokerTag(broker.state)}
        {can('dev') && (
          <nav class="tabs" aria-label={text.broker}>
            <Link to={address} isCurrent={isSummary}>
              {text.summary}
            </Link>
            <Link to={`${address}/settings`} isCurrent={!isSummary}>
              {text.settings}
            </Link>
          </nav>
        )}
      </PageHead>
      {isSummary && broker && (
        <>
          <Facts
            facts={[
              [text.address, `${broker.host}:${broker.port}`],
              [text.rack, broker.rack],
              [text.leaders, shownNumber(load?.leaders)],
              [text.replicas, shownNumber(load?.replicas)],
              [text.size, shownBytes(load?.sizeBytes)],
            ]}
          />
          {broker.state === 'active' && (
            <LogDirs alias={alias} tick={atMs} brokerId={broker.nodeId} />
          )}
        </>
      )}
      {isSummary ? (
        <Topics alias={alias} path={`/api/clusters${address}/topics`} tick={tick} />
      ) : (
        <Settings path={`/api/clusters${address}/configs`} />
      )}
    </>
  );
}

function Topics({ alias, ...list }: { alias: string; path: string; tick: number }) {
  return (
    <SearchList<BrokerTopic>
      {...list}
      empty={text.noReplicas}
      columns={[
        [text.topic, 'name'],
        [text.replicas, 'replicas'],
        [text.leaders, 'leaders'],
        [text.outOfSync, 'trouble'],
        [text.soleReplicas, 'sole'],
      ]}
      firstSort="trouble"
      keyOf={({ topic }) => topic}
      cellsOf={({ topic, replicas, leaders, outOfSync, sole }) => [
        <Link to={`/${alias}/topics/${encodeURIComponent(topic)}`} class="name">
          {topic}
        </Link>,
        replicas,
        leaders,
        figure(outOfSync, outOfSync === 0 ? '0' : <Tag tone="bad">{outOfSync}</Tag>),
        sole,
      ]}
    />
  );
}

/** The settings that were set come first. */
function Settings({ path }: { readonly path: string }) {
  const { data, problem } = useLoad<readonly ShownConfig[]>(path);
  if (problem.value !== '') return <p class="notice">{problem}</p>;
  const orderOf = ({ name, source }: ShownConfig) =>
    `${Number(source === 'DEFAULT_CONFIG')}${name}`;
  const configs = [...(data.value ?? [])].sort((a, b) => orderOf(a).localeCompare(orderOf(b)));
  return (
    <Table
      empty=""
      columns={[text.setting, text.value, text.configSource]}
      rows={configs.map((config) => ({
        key: config.name,
        cells: [
          <code class="wrapped">{config.name}</code>,
          <code class="wrapped" title={config.value ?? ''}>
            {shownSetting(config)}
          </code>,
          textNamed(`source-${config.source}`) ?? text.isDefault,
        ],
      }))}
    />
  );
}
