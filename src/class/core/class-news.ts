import { forLearner } from '../grades/grade-rules.ts';
import type { ClassParts } from './class-parts.ts';
import { anonymous, type ClassViews } from './class-views.ts';

/** Sends a class's changes to the browsers that may see them. */
export class ClassNews {
  /** Called when a learner's grades may have changed. */
  onGrades: (learner: string) => void = () => undefined;
  readonly #class: ClassParts;
  readonly #views: ClassViews;

  constructor(klass: ClassParts, views: ClassViews) {
    this.#class = klass;
    this.#views = views;
  }

  /** Sends a learner's new state to instructors and projectors. */
  about(id: string): void {
    const learner = this.#views.learner(id);
    if (learner === undefined) return;
    this.#class.members.tell('instructor', { type: 'learner', learner });
    this.#class.members.tell('observer', { type: 'learner', learner: anonymous(learner) });
    this.grades(id);
  }

  room(): void {
    this.#class.members.tell('instructor', { type: 'room', room: this.#views.room });
    this.#class.members.tell('owner', { type: 'owning', summary: this.#views.summary });
  }

  board(): void {
    this.#class.members.tell('learner', { type: 'board', board: this.#views.board(false) });
    this.counts();
  }

  /** Sends the board with the votes to instructors and projectors. */
  counts(): void {
    const board = this.#views.board(true);
    for (const role of ['instructor', 'observer'] as const) {
      this.#class.members.tell(role, { type: 'board', board });
    }
  }

  grades(id: string): void {
    const learner = this.#class.state.learners.get(id);
    if (learner?.isWaiting !== false || this.#class.state.assignments.size === 0) return;
    this.onGrades(id);
    if (!this.#class.members.isOnline(id)) return;
    const grades = this.#views.gradesOf(learner).flatMap((grade) => {
      const assignment = this.#class.state.assignments.get(grade.assignment);
      return assignment ? forLearner(grade, assignment) : [];
    });
    this.#class.members.tellLearner(id, { type: 'grades', grades });
  }
}
