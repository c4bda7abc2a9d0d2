import type { SavedFiles } from '../../course/progress.ts';
import type { BootOptions } from '../../runtime/provider.ts';
import type { LessonData } from '../lessons/lesson-page.ts';
import { toOverlay } from './keeping/restore.ts';

/** Few lessons have downloads, so their code is loaded only for those. */
export async function filesOfNewMachines(
  { files, lab }: LessonData,
  saved: SavedFiles,
): Promise<BootOptions['files']> {
  const overlay = toOverlay(files, saved);
  if (lab.downloads.length === 0) return overlay;
  return (await import('./downloads.ts')).withDownloads(overlay, lab);
}
