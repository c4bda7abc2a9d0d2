import type { VNode } from 'preact';
import { useEffect } from 'preact/hooks';
import { Select } from '../../../ui/controls/select.tsx';
import { fill } from '../../../ui/translate.ts';
import { ask } from '../../frame/ask.ts';
import type { Fields } from '../shared-views.tsx';
import { explain } from './causes.ts';
import { owning, titleOf } from './owning.ts';
import { RequestForm } from './requests.tsx';
import { teaching } from './teaching.ts';
import { texts } from './texts.ts';

/** Moves a learner to another class. Only the server's owner has rights in both. */
export function MoveLearner({
  learner,
  name,
}: {
  readonly learner: string;
  readonly name: string;
}): VNode | null {
  useEffect(() => owning.follow(1), []);
  if (owning.others.length === 0) return null;
  const read = async (field: Fields) => {
    if (!(await ask(fill(texts.moveSure, { name }), texts.move))) return '';
    const message = { type: 'move', learner, to: Number(field('room')) } as const;
    return () =>
      owning
        .request(teaching.room ?? 0, message)
        .catch(explain('number-taken', texts.moveNumberTaken));
  };
  return (
    <RequestForm label={texts.move} read={read}>
      <label>
        {texts.moveTarget}
        <Select
          name="room"
          required
          options={[['', '–'], ...owning.others.map((each) => [each.room, titleOf(each)] as const)]}
        />
      </label>
    </RequestForm>
  );
}
