import { currentStepId, type FormerSteps } from './former-steps.ts';

/** The learner's text files by machine and absolute path. */
export type SavedFiles = Readonly<Record<string, Readonly<Record<string, string>>>>;

/** The saved progress of one lesson in one browser. Each version of the lesson's lab has its own entry. */
export interface LessonProgress {
  readonly lessonId: string;
  readonly contentHash: string;
  readonly savedAtMs: number;
  readonly passedAtMs: Readonly<Record<string, number>>;
  readonly files: SavedFiles;
}

export const savedFileBytesMax = 256 * 1024;
export const savedFilesMax = 2_000;

export function emptyProgress(lessonId: string, contentHash: string): LessonProgress {
  return { lessonId, contentHash, savedAtMs: 0, passedAtMs: {}, files: {} };
}

/** Joins the work on all versions of a lesson, so that an update hides nothing. The newest content of a file wins. */
export function joinProgress(
  into: LessonProgress,
  kept: readonly LessonProgress[],
): LessonProgress {
  const passedAtMs = {};
  const files: Record<string, SavedFiles[string]> = {};
  // The version in use comes last, because the computer's clock may have been set back.
  const rank = ({ contentHash, savedAtMs }: LessonProgress) =>
    contentHash === into.contentHash ? Number.MAX_VALUE : savedAtMs;
  for (const progress of kept.toSorted((a, b) => rank(a) - rank(b))) {
    Object.assign(passedAtMs, progress.passedAtMs);
    for (const [machine, saved] of Object.entries(progress.files))
      files[machine] = { ...files[machine], ...saved };
  }
  return {
    ...into,
    savedAtMs: Math.max(0, ...kept.map(({ savedAtMs }) => savedAtMs)),
    passedAtMs,
    files,
  };
}

/** Returns today's ids of the passed steps. */
export function passedSteps(
  { passedAtMs }: LessonProgress,
  formerSteps: FormerSteps,
): ReadonlySet<string> {
  return new Set(Object.keys(passedAtMs).flatMap((id) => currentStepId(id, formerSteps) ?? []));
}

export function withPassedStep(
  progress: LessonProgress,
  stepId: string,
  nowMs: number,
): LessonProgress {
  return {
    ...progress,
    savedAtMs: nowMs,
    passedAtMs: { ...progress.passedAtMs, [stepId]: nowMs },
  };
}

/** Saves a changed file. Skips it if it is too large or the number of files is at its limit. */
export function withFile(
  progress: LessonProgress,
  file: { readonly machine: string; readonly path: string; readonly content: string },
  nowMs: number,
): LessonProgress {
  const { machine, path, content } = file;
  const ofMachine = progress.files[machine] ?? {};
  const isNew = ofMachine[path] === undefined;
  if (savedFileBytesMax < content.length) return progress;
  if (isNew && savedFilesMax <= countFiles(progress.files)) return progress;
  const files = { ...progress.files, [machine]: { ...ofMachine, [path]: content } };
  return { ...progress, savedAtMs: nowMs, files };
}

/** Forgets a deleted file, or the files of a deleted folder. */
export function withoutPath(
  progress: LessonProgress,
  machine: string,
  path: string,
): LessonProgress {
  const saved = progress.files[machine];
  if (saved === undefined) return progress;
  const left = Object.entries(saved).filter(([other]) => !`${other}/`.startsWith(`${path}/`));
  return { ...progress, files: { ...progress.files, [machine]: Object.fromEntries(left) } };
}

function countFiles(files: SavedFiles): number {
  return Object.values(files).reduce((total, paths) => total + Object.keys(paths).length, 0);
}
