import { type SolutionCommand, toSolutionCommand } from './solution.ts';

interface SolvedStep {
  readonly id: string;
  readonly solution: readonly (string | SolutionCommand)[];
}

/**
 * Returns the commands that turn the lesson's original program into the text that a step's solution
 * expects. Returns undefined if that solution does not edit the program.
 */
export function editsBefore(
  steps: readonly SolvedStep[],
  stepId: string,
  path: string,
): readonly string[] | undefined {
  const ending = ` ${path.replace('/home/learner/', '~/')}`;
  const edits = steps.map(({ solution }) =>
    solution
      .map((command) => toSolutionCommand(command).run)
      .filter((run) => run.startsWith('sed -i ') && run.endsWith(ending)),
  );
  const at = steps.findIndex(({ id }) => id === stepId);
  return edits[at]?.length ? edits.slice(0, at).flat() : undefined;
}
