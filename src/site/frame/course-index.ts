import type { FormerSteps } from '../../course/model/former-steps.ts';
import { siteUrl } from './site-url.ts';

/** A lesson in one language, as `/lessons.json` lists it. */
export interface IndexEntry {
  readonly id: string;
  readonly lang: string;
  readonly url: string;
  readonly title: string;
  readonly contentHash: string;
  readonly steps: readonly { readonly id: string; readonly title: string }[];
  readonly formerSteps?: FormerSteps;
}

let index: Promise<readonly IndexEntry[]> | undefined;

/** Fetches the list of lessons once. If that fails, returns none, and the next call tries again. */
export function fetchCourseIndex(): Promise<readonly IndexEntry[]> {
  index ??= fetch(siteUrl('lessons.json'))
    .then((response) => response.json())
    .catch(() => {
      index = undefined;
      return [];
    });
  return index;
}
