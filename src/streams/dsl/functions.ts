import { StreamsException } from '../records/exceptions.ts';
import { refusePromise } from '../records/promises.ts';
import { definedResult } from '../records/undefined-value.ts';
import { parameterCount } from './parameter-count.ts';

/**
 * Java distinguishes a function of the value from one of key and value by its type. Here the number
 * of declared parameters decides.
 */
export type WithKey<K, V, R> = (readOnlyKey: K, value: V) => R;

export function withKey<K, V, R>(mapper: ((value: V) => R) | WithKey<K, V, R>): WithKey<K, V, R> {
  if (!isBuiltIn(mapper) && takesKey('A value mapper', mapper, ['value']))
    return mapper as WithKey<K, V, R>;
  const ofValue = mapper as (value: V) => R;
  return (_key, value) => ofValue(value);
}

/**
 * Converts a joiner to a function of key and both values. The joiner gets the key only if it
 * declares three parameters.
 */
export function joinerWithKey(
  operator: string,
  joiner:
    | ((value: never, other: never) => unknown)
    | ((key: never, value: never, other: never) => unknown),
): (key: unknown, value: unknown, other: unknown) => unknown {
  type Any = (...values: unknown[]) => unknown;
  const any = synchronous(`The joiner of ${operator}`, joiner as unknown as Any);
  const hasKey = takesKey(`The joiner of ${operator}`, joiner, ['value', 'other']);
  return hasKey ? any : (_key, value, other) => any(value, other);
}

/** Whether a callback has a parameter for the key before those for `values`. Throws StreamsException if a default leaves that open. */
function takesKey(
  name: string,
  callback: (...values: never[]) => unknown,
  values: readonly string[],
): boolean {
  if (callback.length > values.length) return true;
  if (parameterCount(callback) <= values.length) return false;
  const list = values.join(', ');
  throw new StreamsException(
    `${name} has a parameter with a default, so its first parameter could be the key or the value. Write "(key, ${list}) => …" or "(${list}) => …" without defaults, and use "??" in the body.`,
  );
}

/** True for functions such as `JSON.parse` and `parseInt`. Their second parameter is an option. */
function isBuiltIn(mapper: (...values: never[]) => unknown): boolean {
  // Node implements these in JavaScript.
  const { Buffer, structuredClone } = Object(globalThis);
  if ([Buffer?.from, Buffer?.byteLength, Buffer?.concat, structuredClone].includes(mapper))
    return true;
  const isNative = /^function \w+\(\) \{\s*\[native code\]/.test(String(mapper));
  return isNative && !mapper.name.startsWith('bound ');
}

/** Guards a callback that the engine cannot await. Refuses a promise. */
export function synchronous<A extends unknown[], R>(
  name: string,
  callback: (...values: A) => R,
): (...values: A) => R {
  return (...values) => refusePromise(callback(...values), name);
}

/** Like `synchronous`, for a callback that computes a key. Converts undefined to null. */
export function keyCallback<A extends unknown[]>(
  name: string,
  callback: (...values: A) => unknown,
): (...values: A) => unknown {
  return (...values) => refusePromise(callback(...values), name) ?? null;
}

/** Like `synchronous`, for a callback that computes an aggregate or a table's value. Refuses undefined too. */
export function tableCallback<A extends unknown[], R>(
  name: string,
  callback: (...values: A) => R,
): (...values: A) => R {
  return (...values) => tableValue(callback(...values), name);
}

/** Returns the result of such a callback. Throws StreamsException for a promise or undefined. */
export function tableValue<R>(result: R, callback: string): R {
  return definedResult(refusePromise(result, callback), callback);
}
