import type { Program } from '../../../base/program.ts';

/** The programs on the machines of a drill. They are loaded on demand. */
export const drillPrograms: Readonly<Record<string, () => Promise<Program>>> = {
  'drill-service': async () => (await import('./service.ts')).service,
  'drill-check': async () => (await import('./check.ts')).check,
};
