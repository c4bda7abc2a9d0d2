import type { VNode } from 'preact';
import { fill } from '../../../ui/translate.ts';
import { Action } from './requests.tsx';
import { teaching, type ViewProps } from './teaching.ts';
import { texts } from './texts.ts';

/** The grades of moved learners in assignments that this class does not have. */
export function TransferredGrades({ view: { learners } }: ViewProps): VNode | null {
  const items = learners.flatMap(({ id, name, transferred = [] }) =>
    transferred.map(({ assignment, points }) => (
      <li key={id + assignment.id} class="class-actions">
        <span>
          {name} · {assignment.title}: <strong>{points}</strong> / {assignment.points}
        </span>
        {!teaching.isAssistant && (
          <Action
            label={texts.adoptAssignment}
            sure={fill(texts.adoptAssignmentSure, assignment)}
            message={{ type: 'assign', assignment }}
          />
        )}
      </li>
    )),
  );
  if (items.length === 0) return null;
  return (
    <>
      <h2>{texts.transferredGrades}</h2>
      <small>{texts.transferredGradesUse}</small>
      <ul class="teach-list">{items}</ul>
    </>
  );
}
