import { type SolutionCommand, toSolutionCommand } from './solution.ts';

interface SolvedLab {
  readonly machines: readonly string[];
  readonly steps: readonly {
    readonly id: string;
    readonly solution: readonly (string | SolutionCommand)[];
  }[];
}

export interface LessonProgram {
  readonly machine: string;
  readonly path: string;
  /** The lesson's commands that run the program, such as `trial`. */
  readonly runners?: readonly string[];
}

/**
 * Returns the commands that turn the lesson's original program into the text that a step's solution
 * expects. Returns undefined if that solution does not edit the program or, with `isAnyUse`, names
 * neither the program nor one of its runners.
 */
export function editsBefore(
  { machines, steps }: SolvedLab,
  stepId: string,
  { machine, path, runners = [] }: LessonProgram,
  isAnyUse = false,
): readonly string[] | undefined {
  const ending = ` ${fromHome(path)}`;
  const solutions = steps.map(({ solution }) =>
    solution
      .map(toSolutionCommand)
      .filter((command) => (command.machine ?? machines[0]) === machine)
      .map(({ run }) => run.trimEnd()),
  );
  const edits = solutions.map((runs) =>
    runs.filter((run) => run.startsWith('sed -i ') && run.endsWith(ending)),
  );
  const at = steps.findIndex(({ id }) => id === stepId);
  const isUsed = solutions[at]?.some(
    (run) => run.includes(ending) || run.split(/[\s;&|()]/).some((word) => runners.includes(word)),
  );
  return edits[at]?.length || (isAnyUse && isUsed) ? edits.slice(0, at).flat() : undefined;
}

/** Returns the names of the commands among a machine's files that mention a program. */
export function runnersOf(
  path: string,
  files: Readonly<Record<string, string>>,
): readonly string[] {
  return Object.entries(files).flatMap(([other, text]) =>
    text.includes(fromHome(path)) ? (/(?<=^\/usr\/local\/bin\/).+/.exec(other) ?? []) : [],
  );
}

function fromHome(path: string): string {
  return path.replace('/home/learner/', '~/');
}
