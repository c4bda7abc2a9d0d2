import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import { gradeIn } from '../../../../class/grades/assignment-rows.ts';
import { failuresOf } from '../../../../class/grades/grade-words.ts';
import type { LearnerView } from '../../../../class/messages/server-messages.ts';
import { commentLengthMax } from '../../../../class/work/work-limits.ts';
import { fill } from '../../../../ui/translate.ts';
import { ask } from '../../../frame/ask.ts';
import { GradeAccount } from '../../grade-account.tsx';
import { titleOfStep } from '../../lesson-index.ts';
import { type Fields, timeText } from '../../shared-views.tsx';
import { Action, RequestForm } from '../requests.tsx';
import { SidePanel } from '../selection.tsx';
import { teaching } from '../teaching.ts';
import { texts } from '../texts.ts';
import { SubmissionView } from './submission-view.tsx';
import { type AssignmentProps, recheckAll } from './submissions.ts';
import { TimeField, timeIn } from './time-field.tsx';

type WorkProps = AssignmentProps & { readonly learner: LearnerView };

/** What was typed and not saved, by assignment and learner. It is still there after a look at another learner. */
const drafts = new Map<string, { readonly points?: string; readonly comment?: string }>();

/** One learner's work on an assignment. */
export function SubmissionPanel(props: WorkProps): VNode {
  const { view, assignment, learner } = props;
  const grade = gradeIn(learner, assignment);
  const { handIn, recheck } = grade ?? {};
  const twins = view.learners.filter(
    (each) =>
      each !== learner &&
      handIn?.digest &&
      gradeIn(each, assignment)?.handIn?.digest === handIn.digest,
  );
  return (
    <SidePanel title={`${learner.name} ${learner.number}`.trim()}>
      <strong>{assignment.title}</strong>
      <GradeForm {...props} />
      {recheck && <p>{texts[recheck]}</p>}
      {failuresOf(assignment, grade).map(({ place, found }) => (
        <p key={place} data-trouble="true">
          {fill(texts.recheckFailed, { step: titleOfStep(place), found })}
        </p>
      ))}
      <details open={!handIn}>
        <summary>{texts.howItAddsUp}</summary>
        <GradeAccount assignment={assignment} grade={grade} titleOf={titleOfStep} />
      </details>
      {!teaching.isAssistant && (assignment.dueAtMs ?? assignment.closesAtMs) && (
        <Extension {...props} />
      )}
      {0 < twins.length && (
        <small>
          {fill(texts.identicalTo, {
            count: twins.length,
            names: twins
              .slice(0, 5)
              .map(({ name }) => name)
              .join(', '),
          })}
        </small>
      )}
      {handIn ? (
        <>
          <small>
            {fill(handIn.isImported ? texts.savedAt : texts.handedInAt, {
              time: timeText(handIn.atMs),
            })}
          </small>
          {handIn.isOld && <p data-trouble="true">{texts.handInIsOld}</p>}
          <SubmissionView key={handIn.id} assignment={assignment} learner={learner} />
        </>
      ) : (
        <small>{texts.notHandedIn}</small>
      )}
    </SidePanel>
  );
}

function Extension({ assignment, learner }: WorkProps): VNode {
  const { extendedToMs } = gradeIn(learner, assignment) ?? {};
  const read = (field: Fields) => {
    const dueAtMs = timeIn(field, 'due');
    if (dueAtMs !== null && dueAtMs <= (assignment.dueAtMs ?? assignment.closesAtMs ?? 0))
      return texts.extensionTooEarly;
    return { type: 'extend', learner: learner.id, assignment: assignment.id, dueAtMs } as const;
  };
  return (
    <details>
      <summary>
        {texts.extension} {extendedToMs && <small>{timeText(extendedToMs)}</small>}
      </summary>
      <RequestForm label={texts.extend} read={read}>
        <TimeField label={texts.extensionUse} name="due" atMs={extendedToMs} />
      </RequestForm>
    </details>
  );
}

function GradeForm({ assignment, learner }: WorkProps): VNode {
  const {
    points,
    earned = 0,
    isOverridden,
    comment = '',
    handIn,
  } = gradeIn(learner, assignment) ?? {};
  const key = `${assignment.id} ${learner.id}`;
  const [draft, setDraft] = useState(drafts.get(key));
  const keep = ({
    currentTarget: { name, value },
  }: {
    currentTarget: { name: string; value: string };
  }) => drafts.set(key, { ...drafts.get(key), [name]: value });
  const read = async (field: Fields) => {
    const given = field('points') === '' ? null : Number(field('points'));
    const max = assignment.points;
    if (
      max < (given ?? 0) &&
      !(await ask(fill(texts.morePointsSure, { points: given, max }), texts.save))
    )
      return '';
    return async () => {
      const ids = { learner: learner.id, assignment: assignment.id };
      await teaching.ask({ type: 'grade', ...ids, points: given, comment: field('comment') });
      drafts.delete(key);
      setDraft(undefined);
      return '';
    };
  };
  return (
    <RequestForm
      label={texts.save}
      actions={
        handIn && <Action label={texts.recheck} message={() => recheckAll(assignment, [learner])} />
      }
      read={read}
    >
      {handIn?.isAfterMark && <p data-trouble="true">{texts.markIsOld}</p>}
      {draft && <small data-trouble="true">{texts.gradeNotSaved}</small>}
      <div class="teach-pair">
        <label>
          {texts.ownPoints}
          <input
            name="points"
            type="number"
            min={0}
            max={1000}
            step={0.01}
            placeholder={`${earned}`}
            defaultValue={draft?.points ?? (isOverridden ? `${points}` : '')}
            onInput={keep}
          />
        </label>
        <label>
          {texts.comment}
          <textarea
            name="comment"
            rows={2}
            maxLength={commentLengthMax}
            placeholder={texts.commentUse}
            defaultValue={draft?.comment ?? comment}
            onInput={keep}
          />
        </label>
      </div>
    </RequestForm>
  );
}
