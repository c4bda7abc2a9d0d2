// Small values in `localStorage`. A browser may block that storage, or it may be full. The page then works without it.
import { parseJson } from '../../base/parse-json.ts';

export function readItem(key: string): string | undefined {
  try {
    return localStorage.getItem(key) ?? undefined;
  } catch {
    return undefined;
  }
}

/** Deletes the item if there is no text. */
export function storeItem(key: string, text: string | undefined): void {
  try {
    if (text === undefined) localStorage.removeItem(key);
    else localStorage.setItem(key, text);
  } catch {
    // The value then holds for this page only.
  }
}

/** Returns undefined if the item is missing, or is not of this type. */
export function readJsonItem<Value>(
  key: string,
  isValue: (value: unknown) => value is Value,
): Value | undefined {
  const value = parseJson(readItem(key) ?? '');
  return isValue(value) ? value : undefined;
}
