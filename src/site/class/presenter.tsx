import { render } from 'preact';
import { progressIn } from '../../class/core/class-progress.ts';
import { withCurrentSteps } from '../../class/grades/current-steps.ts';
import type { BoardView, ServerMessage } from '../../class/messages/server-messages.ts';
import { fill } from '../../ui/translate.ts';
import { ClassTimer, Countdown } from './board.tsx';
import { followClass } from './class-feed.ts';
import { lessons } from './lesson-index.ts';
import { takeLinkSecret } from './link-secret.ts';
import { part } from './page-part.ts';
import { texts } from './teach/texts.ts';

/** The presenter's page, for a phone in the instructor's hand: this step, the next one, and how far the class is. */
interface Place {
  readonly lesson: string;
  readonly lessonTitle: string;
  readonly step: string;
  readonly title: string;
}

// The instructor's page gives its own seat, so that both lead together.
const [token = '', seat = 'presenter'] = takeLinkSecret('presenter').split('/');
const timer = new ClassTimer();
const places: readonly Place[] = lessons.flatMap((lesson) =>
  lesson.steps.map(({ id, title }) => ({
    lesson: lesson.id,
    lessonTitle: lesson.title,
    step: id,
    title,
  })),
);
let board: BoardView | undefined;

render(<Countdown timer={timer} texts={texts} />, part('timer'));

const { connection, learners } = followClass({ type: 'teach', token, seat, name: '' }, onMessage);

function onMessage(message: ServerMessage): void {
  if (message.type === 'board') {
    board = message.board;
    timer.take(board);
  }
  draw();
}

/** The step that the class was led to last. Before that, the position is ahead of the first step. */
function position(): number {
  const lead = board?.lead;
  return places.findIndex(({ lesson, step }) => lead?.lesson === lesson && lead.step === step);
}

function go(by: number): void {
  const place = places[position() + by];
  if (place === undefined) return;
  const { lesson, step } = place;
  connection.send({ type: 'lead', lead: { mode: board?.lead?.mode ?? 'follow', lesson, step } });
}

function draw(): void {
  const at = position();
  const [now, next] = [places[at], places[at + 1]];
  const inside = [...learners.values()]
    .filter(({ isWaiting, isOnline }) => isOnline && !isWaiting)
    .map((each) => withCurrentSteps(each, lessons));
  part('lesson').textContent = now?.lessonTitle ?? '';
  part('step').textContent = now?.title ?? '';
  part('next-title').textContent = next === undefined ? '' : `${texts.nextIs} ${next.title}`;
  part('back').setAttribute('aria-disabled', String(at <= 0));
  part('next').setAttribute('aria-disabled', String(next === undefined));
  part('status').textContent = fill(texts.inClass, { count: inside.length });
  if (now === undefined) return;
  const [progress] = progressIn({ id: now.lesson, steps: [{ id: now.step }] }, inside);
  const values = { passed: progress?.passed ?? 0, failed: progress?.failed ?? 0 };
  part('done').textContent = fill(texts.stepState, { ...values, count: inside.length });
}

part('back').addEventListener('click', () => go(-1));
part('next').addEventListener('click', () => go(1));
