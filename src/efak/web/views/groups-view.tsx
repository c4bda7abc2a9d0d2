import type { GroupSummary } from '../../collect/cluster-snapshot.ts';
import { PageHead } from '../controls/page-head.tsx';
import { SearchList } from '../controls/search-list.tsx';
import { text } from '../page-state.ts';
import { groupCells } from './group-cells.tsx';

/** Shows all consumer groups, the most troubled first. */
export function GroupsView({ alias, tick }: { alias: string; tick: number }) {
  return (
    <>
      <PageHead title={text.groups} />
      <SearchList<GroupSummary>
        path={`/api/clusters/${alias}/groups`}
        tick={tick}
        empty={text.noGroups}
        columns={[
          [text.group, 'name'],
          [text.trouble, 'trouble'],
          [text.lag, 'lag'],
          [text.timeLag, 'seconds'],
          [text.state, 'state'],
          [text.members, 'members'],
          [text.whatHappens],
        ]}
        firstSort="trouble"
        keyOf={({ groupId }) => groupId}
        cellsOf={(group) => {
          const { name, status, lag, timeLag, why } = groupCells(alias, group);
          return [name, status, lag, timeLag, group.state, group.members, why];
        }}
      />
    </>
  );
}
