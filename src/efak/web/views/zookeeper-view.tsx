import type { ZooKeeperServerReport } from '../../cluster/zookeeper-report.ts';
import { PageHead } from '../controls/page-head.tsx';
import { Table } from '../controls/table.tsx';
import { text } from '../page-state.ts';
import { useLoad } from '../use-load.ts';

/** Shows the servers of `zk.list` with their responses to `stat` and `mntr`. */
export function ZooKeeperView({ alias, tick }: { alias: string; tick: number }) {
  const { data, problem } = useLoad<readonly ZooKeeperServerReport[]>(
    `/api/clusters/${alias}/zookeeper`,
    Math.floor(tick / 5_000),
  );
  return (
    <>
      <PageHead title="ZooKeeper" />
      {problem.value !== '' && <p class="problem">{problem}</p>}
      {data.value !== undefined && (
        <>
          <Table
            empty=""
            columns={[text.address, text.state, 'znodes', 'zxid']}
            rows={data.value.map(({ address, mode, stat }) => ({
              key: address,
              isAlert: mode === undefined,
              cells: [
                address,
                mode ?? text.zkSilent,
                stat['Node count'] ?? '–',
                stat['Zxid'] ?? '–',
              ],
            }))}
          />
          <Word word="stat" servers={data.value} />
          <Word word="mntr" servers={data.value} />
        </>
      )}
    </>
  );
}

function Word({
  word,
  servers,
}: {
  word: 'stat' | 'mntr';
  servers: readonly ZooKeeperServerReport[];
}) {
  const names = new Set(servers.flatMap((server) => Object.keys(server[word])));
  const shown = (value = '–') => value.replace(/, built on .*/, '');
  return (
    <Table
      title={word}
      empty={text.zkWhitelist}
      columns={['', ...servers.map(({ address }) => address)]}
      rows={Array.from(names, (name) => ({
        key: name,
        cells: [name, ...servers.map((server) => shown(server[word][name]))],
      }))}
    />
  );
}
