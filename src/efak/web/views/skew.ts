/**
 * Returns by how many per cent the busiest broker is above an even share. `owners` has the broker of each leader or
 * replica, `brokers` all brokers that could have one. 0 is even.
 */
export function skewPercent(owners: readonly number[], brokers: ReadonlySet<number>): number {
  if (owners.length === 0 || brokers.size === 0) return 0;
  const counts = [...brokers].map((id) => owners.filter((owner) => owner === id).length);
  const evenShare = Math.ceil(owners.length / brokers.size);
  return Math.max(0, Math.round((Math.max(...counts) / evenShare - 1) * 100));
}
