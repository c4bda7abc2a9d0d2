import { diffLines } from 'diff';
import type { VNode } from 'preact';
import { useEffect, useMemo, useState } from 'preact/hooks';
import type { LearnerView } from '../../../../class/messages/server-messages.ts';
import type { Assignment } from '../../../../class/work/work-schemas.ts';
import { textsOn } from '../../../../course/model/lesson-files.ts';
import { placeOf } from '../../../../course/model/machine-files.ts';
import { Select } from '../../../../ui/controls/select.tsx';
import { shownFiles } from '../../work/shown-files.ts';
import { texts } from '../texts.ts';
import { fetchLesson, fetchSubmission } from './submissions.ts';

interface HandedFile {
  readonly name: string;
  readonly text: string;
  /** The text at the start of the lesson. Empty for the learner's own files. */
  readonly start: string;
}

/** Returns the lesson's own files first, because they are what the learner was asked to change. */
async function readFiles(
  assignment: Assignment,
  learner: LearnerView,
  handIn: string,
): Promise<readonly HandedFile[]> {
  const all: HandedFile[] = [];
  for (const [id, files] of Object.entries(await fetchSubmission(assignment, learner, handIn))) {
    // An update of the course may have removed the lesson.
    const start = (await fetchLesson(id).catch(() => undefined))?.files ?? {};
    for (const [key, text] of Object.entries(shownFiles(files))) {
      const { machine, path } = placeOf(key);
      const name = `${machine}:${path.replace('/home/learner/', '~/')} (${id})`;
      all.push({ name, text, start: textsOn(machine, start)[path] ?? '' });
    }
  }
  return all.sort((a, b) => Number(a.start === '') - Number(b.start === ''));
}

export function SubmissionView({
  assignment,
  learner,
  handIn,
}: {
  readonly assignment: Assignment;
  readonly learner: LearnerView;
  readonly handIn: string;
}): VNode {
  const [files, setFiles] = useState<readonly HandedFile[] | string>(texts.wait);
  const [at, choose] = useState(0);
  useEffect(() => {
    readFiles(assignment, learner, handIn).then(setFiles, (error: Error) =>
      setFiles(error.message),
    );
  }, []);
  if (typeof files === 'string') return <p role="status">{files}</p>;
  const file = files[at];
  if (file === undefined) return <p>{texts.noFiles}</p>;
  return (
    <>
      <Select
        aria-label={texts.file}
        options={files.map(({ name }, index) => [index, name])}
        value={at}
        onChange={(index) => choose(Number(index))}
      />
      <SideBySide file={file} />
    </>
  );
}

interface Row {
  readonly before: string;
  readonly after: string;
  readonly isChanged: boolean;
}

/** Puts the lines that replace others into the same row. */
function rowsOf({ start, text }: HandedFile): readonly Row[] {
  const changes = diffLines(start, text, { maxEditLength: 2_000 });
  if (changes === undefined) return [{ before: start, after: text, isChanged: true }];
  const rows: Row[] = [];
  for (const { value, added, removed } of changes) {
    const isChanged = added || removed;
    const earlier = isChanged && rows.at(-1)?.isChanged ? rows.pop() : undefined;
    rows.push({
      before: (earlier?.before ?? '') + (added ? '' : value),
      after: (earlier?.after ?? '') + (removed ? '' : value),
      isChanged,
    });
  }
  return rows;
}

function SideBySide({ file }: { readonly file: HandedFile }): VNode {
  const rows = useMemo(() => rowsOf(file), [file]);
  return (
    <table class="teach-diff">
      <thead>
        <tr>
          <th scope="col">{texts.startVersion}</th>
          <th scope="col">{texts.submitted}</th>
        </tr>
      </thead>
      <tbody>
        {rows.map(({ before, after, isChanged }, at) => (
          <tr key={at}>
            <td>{isChanged ? <del>{before}</del> : before}</td>
            <td>{isChanged ? <ins>{after}</ins> : after}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
