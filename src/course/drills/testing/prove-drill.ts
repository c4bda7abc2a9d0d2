import { drillOf } from '../drill.ts';
import { PlayedDrill } from './play-drill.ts';

const waitingMs = 90_000;
const recoveryMs = 120_000;
const afterShortcutMs = 45_000;

/** Proves that waiting fails, that the diagnosis shows the cause, and that the repair passes. Rejects otherwise. */
export async function proveRepair(seed: number): Promise<void> {
  const drill = drillOf(seed);
  const played = await PlayedDrill.start(drill);
  const waited = await played.watch(waitingMs);
  if (waited.open !== 'service')
    throw new Error(`waiting brings the service back: ${waited.found}`);
  if (waited.found.startsWith('wait'))
    throw new Error(`the broken service is said to recover: ${waited.found}`);
  const seen = await played.run(drill.fault.diagnosis);
  if (!new RegExp(drill.fault.evidence, 'm').test(seen))
    throw new Error(`the diagnosis does not show ${drill.fault.evidence}:\n${seen}`);
  await played.run(drill.fault.repair);
  const { open, found } = await played.watch(recoveryMs);
  if (open !== undefined) throw new Error(`after the repair, ${open} fails: ${found}`);
}

/** Proves that the shortcut brings the service back, and fails because of what it has lost. Rejects otherwise. */
export async function proveShortcut(seed: number): Promise<void> {
  const drill = drillOf(seed);
  const played = await PlayedDrill.start(drill);
  await played.run(drill.fault.shortcut);
  const { open, found } = await played.watch(afterShortcutMs);
  if (open !== 'complete')
    throw new Error(`after the shortcut, ${open ?? 'nothing'} fails: ${found}`);
}
