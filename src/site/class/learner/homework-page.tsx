import { render, type VNode } from 'preact';
import { useState } from 'preact/hooks';
import { fill } from '../../../ui/translate.ts';
import { ask } from '../../frame/ask.ts';
import { download } from '../../islands/download.ts';
import { listOf } from '../../work/file-list.ts';
import { flush } from '../../work/flush.ts';
import { readProgress } from '../../work/progress-store.ts';
import { wasShown } from '../../work/shown-steps.ts';
import { assignable } from '../lesson-index.ts';
import { part } from '../page-part.ts';
import { type Fields, submitted } from '../shared-views.tsx';
import { collectFiles, unsavedIn } from '../work/collect-work.ts';
import { safeName } from '../work/file-names.ts';
import { confirmFiles } from './confirm-files.ts';
import { texts } from './texts.ts';

/** The page that saves a submission file. It needs no class, so it works on any copy of the course. */
interface Begun {
  readonly id: string;
  readonly title: string;
  readonly passed: readonly string[];
  readonly fileCount: number;
}

async function readBegun(): Promise<readonly Begun[]> {
  const all = await Promise.all(
    assignable.map(async ({ id, title }) => {
      const { passedAtMs, files } = await readProgress({ id, contentHash: '' });
      const passed = Object.keys(passedAtMs).map((step) => `${id}#${step}`);
      return { id, title, passed, fileCount: Object.keys(listOf(files)).length };
    }),
  );
  return all.filter(({ passed, fileCount }) => 0 < passed.length + fileCount);
}

/** Resolves with the outcome in words. */
async function save(field: Fields): Promise<string> {
  // The learner may have gone on in another tab.
  const lessons = assignable.map(({ id }) => id).filter((id) => field(id) === 'on');
  if (!(await flush(lessons)) && !(await ask(`${texts.tabIsSilent} ${texts.handInAnyway}`)))
    return '';
  const chosen = (await readBegun()).filter(({ id }) => field(id) === 'on');
  if (chosen.length === 0) return texts.chooseLesson;
  const unsaved = unsavedIn(chosen.map(({ id }) => id));
  if (0 < unsaved.length) return fill(texts.saveBeforeHandIn, { names: unsaved.join(', ') });
  const { writeHomeworkFile } = await import('../../../class/work/homework-file.ts');
  const { files, leftOut } = await collectFiles(chosen.map(({ id }) => id));
  if (!(await confirmFiles(files))) return '';
  const passed = chosen.flatMap((each) => each.passed);
  const person = { number: field('number'), name: field('name') };
  const submission = {
    ...person,
    savedAtMs: Date.now(),
    passed,
    helped: passed.filter(wasShown),
    files,
  };
  download(
    `${safeName(`hand-in ${person.number} ${person.name}`)}.json`,
    writeHomeworkFile(submission),
  );
  const rest = leftOut.length === 0 ? '' : fill(texts.handInLeftOut, { names: leftOut.join(', ') });
  return `${texts.handInSaved} ${rest}`;
}

function Homework({ begun }: { readonly begun: readonly Begun[] }): VNode {
  const [news, setNews] = useState('');
  if (begun.length === 0) return <p>{texts.noWorkYet}</p>;
  return (
    <form
      class="class-ui class-stack"
      onSubmit={(event) =>
        void save(submitted(event)).then(setNews, () => setNews(texts.handInNotSaved))
      }
    >
      <label>
        {texts.number}
        <input name="number" maxLength={40} autocomplete="off" />
      </label>
      <label>
        {texts.name}
        <input name="name" required maxLength={100} autocomplete="off" />
      </label>
      {begun.map(({ id, title, passed, fileCount }) => (
        <label key={id} class="class-check">
          <input type="checkbox" name={id} defaultChecked />
          <span>
            {title}{' '}
            <small>{fill(texts.lessonWork, { steps: passed.length, files: fileCount })}</small>
          </span>
        </label>
      ))}
      <button type="submit" class="primary">
        {texts.saveHandIn}
      </button>
      <p role="status">{news}</p>
    </form>
  );
}

readBegun().then(
  (begun) => render(<Homework begun={begun} />, part('homework')),
  () => render(<p role="alert">{texts.unreadable}</p>, part('homework')),
);
