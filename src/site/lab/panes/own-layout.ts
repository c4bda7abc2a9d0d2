import { storageName } from '../../site-url.ts';
import { readJsonItem, storeItem } from '../../work/stored-item.ts';
import { isLayout, type Layout } from './layout.ts';

const keyOf = (lessonId: string) => storageName(`layout:${lessonId}`);

/** Returns the layout that the learner has made in a lesson. */
export function readOwnLayout(lessonId: string): Layout | undefined {
  return readJsonItem(keyOf(lessonId), isLayout);
}

export function storeOwnLayout(lessonId: string, layout: Layout | undefined): void {
  storeItem(keyOf(lessonId), layout && JSON.stringify(layout));
}
