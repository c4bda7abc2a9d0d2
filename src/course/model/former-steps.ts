/** Step ids of a lesson's earlier versions, each with the step that has replaced it. Null if none has. */
export type FormerSteps = Readonly<Record<string, string | null>>;

/** Returns today's id of a step. Null for a step that is gone. */
export function currentStepId(id: string, formerSteps: FormerSteps): string | null {
  return Object.hasOwn(formerSteps, id) ? (formerSteps[id] ?? null) : id;
}

/** Returns the earlier ids of a step. With null, returns those of the steps that are gone. */
export function formerIdsOf(id: string | null, formerSteps: FormerSteps): readonly string[] {
  return Object.keys(formerSteps).filter((former) => formerSteps[former] === id);
}
