import type { VNode } from 'preact';
import { useEffect } from 'preact/hooks';
import type { Assignment } from '../../../../class/work/work-schemas.ts';
import { Select } from '../../../../ui/controls/select.tsx';
import type { Fields } from '../../shared-views.tsx';
import { explain } from '../causes.ts';
import { owning, titleOf } from '../owning.ts';
import { RequestForm } from '../requests.tsx';
import { texts } from '../texts.ts';

/** Copies an assignment to another class. Only the server's owner has rights in both. */
export function AssignmentCopy({ assignment }: { readonly assignment: Assignment }): VNode {
  useEffect(() => owning.follow(1), []);
  const classes = Object.values(owning.classes.value);
  const { others } = owning;
  if (others.length === 0)
    return <p>{classes.length === classes[0]?.classCount ? texts.noOtherClass : texts.wait}</p>;
  const read = (field: Fields) => () =>
    owning
      .request(Number(field('room')), { type: 'copy-assignment', assignment })
      .catch(explain('conflict', texts.copiedBefore));
  return (
    <RequestForm label={texts.copy} done={texts.copied} read={read}>
      <label>
        {texts.copyTarget}
        <Select name="room" options={others.map((each) => [each.room, titleOf(each)])} />
      </label>
      <small>{texts.copyUse}</small>
    </RequestForm>
  );
}
