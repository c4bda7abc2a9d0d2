/** A stretch of a lesson that a learner does without a break. */
export interface Session {
  readonly minutes: number;
  /** Undefined for the session that ends the lesson. */
  readonly lastStep?: string;
}

interface TimedLesson {
  readonly minutes: number;
  readonly lab: {
    readonly breaks?: Readonly<Record<string, number>> | undefined;
    readonly steps: readonly { readonly id: string }[];
  };
}

/** Splits a lesson at its `breaks`. The last session gets the remaining minutes. */
export function sessionsOf({ minutes: total, lab }: TimedLesson): readonly Session[] {
  const breaks = new Map(Object.entries(lab.breaks ?? {}));
  const sessions = lab.steps.flatMap(({ id }) => {
    const minutes = breaks.get(id);
    return minutes === undefined ? [] : { minutes, lastStep: id };
  });
  return [...sessions, { minutes: sessions.reduce((left, { minutes }) => left - minutes, total) }];
}

/** Returns the minutes of each session, such as `35 + 30`. */
export function sessionMinutes(lesson: TimedLesson): string {
  return sessionsOf(lesson)
    .map(({ minutes }) => minutes)
    .join(' + ');
}
