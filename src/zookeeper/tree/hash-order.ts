import { javaStringHash } from '../../coordinator/runtime/java-string-hash.ts';

/** Orders names like a Java HashSet. A client that forgets to sort them then fails here as it does on ZooKeeper. */
export function inHashOrder(names: readonly string[], firstCapacity: number): readonly string[] {
  let capacity = firstCapacity;
  while (0.75 * capacity < names.length) capacity *= 2;
  const buckets = Array.from({ length: capacity }, (): string[] => []);
  for (const name of names) {
    const hash = javaStringHash(name);
    buckets[(hash ^ (hash >>> 16)) & (capacity - 1)]?.push(name);
  }
  return buckets.flat();
}
