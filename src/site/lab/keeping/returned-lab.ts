import type { LessonProgress } from '../../../course/progress.ts';
import type { ListedLab } from '../../../runtime/indexed-lab-store.ts';
import { fill } from '../../../ui/translate.ts';
import type { LessonContext } from '../../islands/lesson-context.ts';
import type { LabNotes } from '../panes/lab-notes.tsx';
import type { RunningLab } from '../running-lab.ts';

interface ReturnedLab {
  readonly app: RunningLab;
  readonly notes: LabNotes;
  /** Other labs of this lesson that the browser has kept. */
  readonly others: readonly ListedLab[];
  switchTo(slot: string): void;
}

/** The most other labs to choose from. */
const othersMax = 3;

/** Says what the browser has kept of the lesson, and offers the alternatives. */
export function sayWhatIsBack(
  { app, notes, others, switchTo }: ReturnedLab,
  progress: LessonProgress,
  context: LessonContext,
): void {
  const { lesson, text } = context;
  const { restored } = app.sandbox;
  const date = (ms: number) => new Date(ms).toLocaleString(lesson.lang);
  if (restored !== undefined) {
    const actions = [
      { label: text.goOn, run: () => undefined },
      ...others.slice(0, othersMax).map(({ id, savedAtMs }) => ({
        label: fill(text.takeOther, { when: date(savedAtMs) }),
        run: () => switchTo(id),
      })),
      { label: text.startFresh, run: () => confirm(text.resetConfirm) && void app.reset() },
    ];
    const back = fill(text.labIsBack, { when: date(restored.savedAtMs) });
    const partitions = restored.tooLarge.join(', ');
    const emptied = partitions === '' ? '' : ` ${fill(text.partitionsNotBack, { partitions })}`;
    notes.show({ text: back + emptied, actions });
  } else if (0 < Object.keys(progress.files).length) {
    notes.show({ text: fill(text.restored, { when: date(progress.savedAtMs) }) });
  }
}
