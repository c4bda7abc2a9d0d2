import { isConfined } from '../../playground/confinement.ts';
import { storageName } from '../../site-url.ts';
import { readJsonItem, storeItem } from '../../work/stored-item.ts';
import { isLayout, type Layout } from './layout.ts';

const keyOf = (lessonId: string) => storageName(`layout:${lessonId}`);

/**
 * Returns the layout that the learner has made in a lesson. A shared link gets none, because the
 * layout of an earlier link could open this one's preview without a click.
 */
export function readOwnLayout(lessonId: string): Layout | undefined {
  return isConfined() ? undefined : readJsonItem(keyOf(lessonId), isLayout);
}

export function storeOwnLayout(lessonId: string, layout: Layout | undefined): void {
  if (!isConfined()) storeItem(keyOf(lessonId), layout && JSON.stringify(layout));
}
