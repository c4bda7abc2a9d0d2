import { isOfThisCourse } from '../site-url.ts';
import { itemsBelow, tabId, withStorage } from './tab.ts';

// A tab marks the slot whose machines it runs. The mark of a tab that has crashed stays.

const prefix = 'open-slot:';

export function markOpen(slot: string): void {
  withStorage((storage) => storage.setItem(prefix + slot, tabId));
}

export function markClosed(slot: string): void {
  withStorage((storage) => storage.removeItem(prefix + slot));
}

/** Whether another tab has opened the slot after this one. */
export function isOpenElsewhere(slot: string): boolean {
  return (withStorage((storage) => storage.getItem(prefix + slot)) ?? tabId) !== tabId;
}

/** Returns this course's slots that other tabs have marked. */
export function slotsOfOtherTabs(): readonly string[] {
  return itemsBelow(prefix).flatMap(([slot, tab]) =>
    tab !== tabId && isOfThisCourse(slot) ? slot : [],
  );
}
