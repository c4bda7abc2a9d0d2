import { forLearner } from '../grades/grade-rules.ts';
import type { RoomParts } from './room-parts.ts';
import { anonymous, type RoomViews } from './room-views.ts';

/** Sends a room's changes to the browsers that may see them. */
export class RoomNews {
  /** Called when a learner's grades may have changed. */
  onGrades: (learner: string) => void = () => undefined;
  readonly #room: RoomParts;
  readonly #views: RoomViews;

  constructor(room: RoomParts, views: RoomViews) {
    this.#room = room;
    this.#views = views;
  }

  /** Sends a learner's new state to instructors and projectors. */
  about(id: string): void {
    const learner = this.#views.learner(id);
    if (learner === undefined) return;
    this.#room.members.tell('instructor', { type: 'learner', learner });
    this.#room.members.tell('observer', { type: 'learner', learner: anonymous(learner) });
    this.grades(id);
  }

  room(): void {
    this.#room.members.tell('instructor', { type: 'room', room: this.#views.room });
    this.#room.members.tell('owner', { type: 'owning', summary: this.#views.summary });
  }

  board(): void {
    this.#room.members.tell('learner', { type: 'board', board: this.#views.board(false) });
    this.counts();
  }

  /** Sends the board with the votes to instructors and projectors. */
  counts(): void {
    const board = this.#views.board(true);
    for (const role of ['instructor', 'observer'] as const) {
      this.#room.members.tell(role, { type: 'board', board });
    }
  }

  grades(id: string): void {
    const learner = this.#room.state.learners.get(id);
    if (learner?.isWaiting !== false || this.#room.state.assignments.size === 0) return;
    this.onGrades(id);
    if (!this.#room.members.isOnline(id)) return;
    const grades = this.#views.gradesOf(learner).flatMap((grade) => {
      const assignment = this.#room.state.assignments.get(grade.assignment);
      return assignment ? forLearner(grade, assignment) : [];
    });
    this.#room.members.tellLearner(id, { type: 'grades', grades });
  }
}
