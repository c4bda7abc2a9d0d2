import { useSignal } from '@preact/signals';
import { fill } from '../../../ui/translate.ts';
import type { GroupPartition } from '../../api/group-routes.ts';
import { ActionForm, SelectField } from '../controls/action-form.tsx';
import { Danger, DangerZone, Deletion } from '../controls/danger-zone.tsx';
import { useNames } from '../controls/name-input.tsx';
import { can, navigate, text } from '../page-state.ts';
import { OffsetReset } from './offset-reset.tsx';

interface Props {
  readonly alias: string;
  readonly groupId: string;
  /** The group's path in the API. */
  readonly path: string;
  readonly members: number;
  readonly partitions: readonly GroupPartition[];
}

/** The forms that set and delete a group's offsets. */
export function GroupChanges(props: Props) {
  const { alias, groupId, path, partitions, members } = props;
  const topics = [...new Set([...topicsOf(partitions), ...useNames(alias).topics])];
  return (
    <>
      <section class="card">
        <OffsetReset path={`${path}/offsets`} topics={topics} members={members} />
      </section>
      {can('administrator') && (
        <DangerZone>
          <OffsetDeletion {...props} />
          <Deletion
            method="DELETE"
            path={path}
            name={groupId}
            title={text.deleteGroup}
            effect={text.howDeleteGroup}
            question={fill(text.reallyDelete, { name: groupId })}
            onDone={() => navigate(`/${alias}/groups`)}
          />
        </DangerZone>
      )}
    </>
  );
}

function OffsetDeletion({ groupId: group, path, partitions }: Props) {
  const topics = topicsOf(partitions.filter(({ committed }) => committed !== undefined));
  const chosen = useSignal('');
  const topic = topics.find((each) => each === chosen.value) ?? topics[0];
  if (topic === undefined) return null;
  return (
    <Danger title={text.deleteOffsets} effect={text.howDeleteOffsets}>
      <ActionForm
        method="DELETE"
        path={`${path}/offsets/${encodeURIComponent(topic)}`}
        action={text.delete}
        keepsFields
        confirm={fill(text.reallyOffsets, { group, topic })}
        onDone={() => undefined}
      >
        <SelectField
          name="offsetsOf"
          label={text.topic}
          value={topic}
          options={topics.map((each) => [each, each])}
          onChange={(value) => {
            chosen.value = value;
          }}
        />
      </ActionForm>
    </Danger>
  );
}

function topicsOf(partitions: readonly GroupPartition[]): readonly string[] {
  return [...new Set(partitions.map(({ topic }) => topic))].sort();
}
