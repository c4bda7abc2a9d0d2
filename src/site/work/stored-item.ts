// Small values, such as preferences. A page works without them if the browser cannot store them.
import { parseJson } from '../../base/parse-json.ts';
import { browserItems } from './web-storage.ts';

export function readItem(key: string): string | undefined {
  return browserItems.read(key);
}

/** Returns false if the browser blocks site data, or its storage is full. */
export function canStoreItems(): boolean {
  const isStored = browserItems.write('probe', 'x'.repeat(1_000));
  browserItems.remove('probe');
  return isStored;
}

/** Deletes the item if there is no text. */
export function storeItem(key: string, text: string | undefined): void {
  if (text === undefined) browserItems.remove(key);
  else browserItems.write(key, text);
}

/** Returns undefined if the item is missing, or is not of this type. */
export function readJsonItem<Value>(
  key: string,
  isValue: (value: unknown) => value is Value,
): Value | undefined {
  const value = parseJson(readItem(key) ?? '');
  return isValue(value) ? value : undefined;
}
