import { existsSync, mkdirSync, mkdtempSync, renameSync, rmSync } from 'node:fs';
import { dirname } from 'node:path';

/**
 * Creates a directory that test processes share. `fill` writes to a private directory, which then takes the shared
 * name, so that no process sees it half filled. `fill` returns the reason if it fails, and so does this function.
 */
export function fillOnce(
  directory: string,
  fill: (partial: string) => string | undefined,
): string | undefined {
  if (existsSync(directory)) return undefined;
  mkdirSync(dirname(directory), { recursive: true });
  const partial = mkdtempSync(`${directory}-`);
  try {
    const reason = fill(partial);
    if (reason === undefined) renameSync(partial, directory);
    return existsSync(directory) ? undefined : reason;
  } catch (error) {
    // Another process finished first.
    if (existsSync(directory)) return undefined;
    throw error;
  } finally {
    rmSync(partial, { recursive: true, force: true });
  }
}
