/** Returns the first of the wanted hosts that `efak.alert.hosts` does not allow. Host names have no case. */
export function foreignHost(
  wanted: readonly string[],
  allowed: readonly string[],
): string | undefined {
  const names = new Set(allowed.map((host) => host.toLowerCase()));
  return names.has('*') ? undefined : wanted.find((host) => !names.has(host.toLowerCase()));
}
