import { shortened, shownBytes } from '../../base/shown-bytes.ts';

/** Returns a key or a value of the program as short text. Never throws. */
export function shownValue(value: unknown): string {
  if (value instanceof Uint8Array) return shownBytes(value);
  try {
    return shortened(isObject(value) ? objectText(value) : String(value));
  } catch {
    // The object is circular, or its `toString` throws.
    return '[object]';
  }
}

function isObject(value: unknown): value is object {
  return typeof value === 'object' && value !== null;
}

function objectText(value: object): string {
  if ('timestamp' in value && 'value' in value && typeof value.value === 'function') {
    return shownValue(value.value());
  }
  // An update of a KTable. The program's own functions see only the new value.
  if ('newValue' in value && 'oldValue' in value) return shownValue(value.newValue);
  const isPlain = Array.isArray(value) || value.toString === Object.prototype.toString;
  return isPlain
    ? JSON.stringify(value, (_name, each: unknown) => (typeof each === 'bigint' ? `${each}` : each))
    : String(value);
}
