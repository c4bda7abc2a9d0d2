import { type Catalogue, named } from '../../ui/translate.ts';
import { en } from './en/scripting.ts';
import { zh } from './zh/scripting.ts';

interface WindowLabPage {
  readonly intro: string;
  readonly paragraphs: readonly string[];
  readonly members: Readonly<Record<Member, string>>;
  readonly index: string;
}

/** The signatures are the same in all languages. Only their descriptions are translated. */
export const signatures = {
  ready: 'lab.ready: Promise<void>',
  start: 'lab.start(): Promise<void>',
  provider: "lab.provider: 'in-tab' | 'webcontainer'",
  machines: 'lab.machines: string[]',
  exec: 'lab.exec(command, {machine?, cwd?, env?, timeoutMs?}): Promise<{exitCode, stdout, stderr}>',
  type: 'lab.type(terminalId, text): Promise<void>',
  screen: 'lab.screen(terminalId): string',
  read: 'lab.files.read(machine, path): Promise<Uint8Array>',
  write: 'lab.files.write(machine, path, content): Promise<void>',
  kill: 'lab.kill(machine, pid, signal?): Promise<void>',
  cut: 'lab.network.cut(a, b, {oneWay?}), .isolate(machine), .heal(machine?, other?), .delay(a, b, delayMs, {oneWay?})',
  faults: 'lab.network.faults(): Promise<{from, to, isCut, delayMs}[]>',
  fetch: 'lab.fetch(machine, port, path, init?): Promise<Response>',
  check: 'lab.check(stepId, {isPatient?}): Promise<{passed, expected, found}>',
  solve: 'lab.solve(stepId): Promise<void>',
  catchUp: 'lab.catchUp(stepId): Promise<void>',
  retry: 'lab.retry(stepId): Promise<void>',
  showPane: 'lab.showPane(name): Promise<void>',
  reset: 'lab.reset(): Promise<void>',
} as const;

export type Member = keyof typeof signatures;

export const windowLabPage: Catalogue<WindowLabPage> = named('scripting', { en, zh });
