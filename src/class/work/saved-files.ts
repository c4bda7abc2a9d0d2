import type { SavedFiles } from '../../course/model/progress.ts';
import type { ClassEvent, LearnerState } from '../core/class-event.ts';
import type { HostedClass } from '../core/hosted-class.ts';
import type { LearnerRequest } from '../messages/client-messages.ts';
import { RejectedError } from '../messages/rejected-error.ts';
import { jsonBytes, learnerBytesMax, lessonBytesMax, savedLessonsMax } from './work-limits.ts';
import type { StoredBlob } from './work-schemas.ts';

/** A lesson's files, as the class has them. */
export interface SavedLesson {
  /** Null if the class has none. */
  readonly version: string | null;
  readonly files: SavedFiles;
}

/** Returns the version of the learner's files, by lesson. */
export function versionsOf({ saved }: LearnerState): Readonly<Record<string, string>> {
  return Object.fromEntries(Object.entries(saved).map(([lesson, { id }]) => [lesson, id]));
}

/** Tells each of the learner's browsers which versions the class has. */
export function tellSaved(klass: HostedClass, id: string): void {
  const learner = klass.state.learners.get(id);
  if (learner) klass.members.tellLearner(id, { type: 'saved', versions: versionsOf(learner) });
}

/** Throws RejectedError if the learner was erased meanwhile. */
export function learnerIn(klass: HostedClass, id: string): Readonly<LearnerState> {
  const learner = klass.state.learners.get(id);
  if (learner === undefined) throw new RejectedError('unknown-learner');
  return learner;
}

export async function readBlob(klass: HostedClass, blob: StoredBlob | undefined): Promise<unknown> {
  const text = blob && (await klass.ports.blobs.get(blob));
  // Another browser may have replaced it meanwhile.
  if (text === undefined) throw new RejectedError('conflict');
  return JSON.parse(text);
}

/**
 * Stores files, and then the events that point to them. `eventsFor` sees the newest state and may still throw
 * RejectedError. It also returns the blob that the new one replaces.
 */
export async function storeBlob(
  klass: HostedClass,
  files: unknown,
  eventsFor: (blob: StoredBlob) => readonly [StoredBlob | undefined, ...ClassEvent[]],
): Promise<StoredBlob> {
  const blob = await klass.ports.blobs.put(JSON.stringify(files));
  const replaced = await klass
    .inTurn(async () => {
      const [old, ...events] = eventsFor(blob);
      for (const event of events) await klass.record(event);
      return old;
    })
    .catch(async (error: unknown) => {
      // After other errors, the events may be in the log.
      if (error instanceof RejectedError) await klass.files.dropUnused([blob]);
      throw error;
    });
  if (replaced !== undefined) await klass.files.dropUnused([replaced]);
  return blob;
}

export async function readFiles(
  klass: HostedClass,
  learner: string,
  lesson: string,
): Promise<SavedLesson> {
  const blob = learnerIn(klass, learner).saved[lesson];
  if (blob === undefined) return { version: null, files: {} };
  return { version: blob.id, files: (await readBlob(klass, blob)) as SavedFiles };
}

/**
 * Replaces the version `base` of a lesson's files, and returns the new version. Rejects with `conflict` if the class has
 * another one. The browser then merges both and tries again.
 */
export async function saveFiles(
  klass: HostedClass,
  learner: string,
  { lesson, base, files }: LearnerRequest & { readonly type: 'save-files' },
): Promise<string> {
  const bytes = jsonBytes(files);
  const check = () => {
    const { [lesson]: old, ...others } = learnerIn(klass, learner).saved;
    const kept = Object.values(others);
    if ((old?.id ?? null) !== base) throw new RejectedError('conflict');
    const total = kept.reduce((sum, each) => sum + each.bytes, bytes);
    if (lessonBytesMax < bytes || learnerBytesMax < total || savedLessonsMax <= kept.length)
      throw new RejectedError('too-large');
    return old;
  };
  check();
  klass.files.spend(learner, bytes);
  const atMs = klass.ports.clock.nowMs();
  const { id } = await storeBlob(klass, files, (blob) => [
    check(),
    { type: 'saved', learner, lesson, blob, atMs },
  ]);
  tellSaved(klass, learner);
  return id;
}
