import { autocompletion, type CompletionContext } from '@codemirror/autocomplete';
import { linter, lintGutter, lintKeymap } from '@codemirror/lint';
import type { Extension } from '@codemirror/state';
import { type EditorView, hoverTooltip, keymap, ViewPlugin } from '@codemirror/view';
import type { WorkerShape } from '@valtown/codemirror-ts/worker';
import { wrap } from 'comlink';
import { typesOfPackages } from '../lesson-packages.ts';
import { type ErrorWords, explainErrors, findSilentHabits } from './explain-errors.ts';
import { habitHints } from './habit-hints.ts';
import workerUrl from './type-check-worker.ts?worker&url';

let started: Promise<WorkerShape> | undefined;

/** TypeScript's compiler is large: it is loaded with the first program that is opened. */
function startWorker(packages: readonly string[]): Promise<WorkerShape> {
  started ??= (async () => {
    const types = await typesOfPackages(packages);
    const thread = new Worker(workerUrl, { type: 'module' });
    const worker: WorkerShape & { start(types: object): Promise<void> } = wrap(thread);
    await worker.start(types);
    return worker;
  })();
  return started;
}

/** Type errors, completion and types on hovering for the program `path`. `files` are its neighbours by path. */
export async function typeCheck(
  path: string,
  files: ReadonlyMap<string, string>,
  words: ErrorWords,
  packages: readonly string[] = [],
): Promise<Extension> {
  const worker = await startWorker(packages);
  for (const [each, code] of files) await worker.updateFile({ path: each, code });
  const lint = async ({ state }: EditorView) => {
    const errors = await worker.getLints({ path, diagnosticCodesToIgnore: [] });
    const source = state.doc.toString();
    return [...explainErrors(errors, source, words), ...findSilentHabits(source, words)];
  };
  return [
    habitHints,
    // Messages to the worker keep their order, so each question is about the newest text. The first
    // message covers what the learner has typed while the compiler was loading.
    ViewPlugin.define((view) => {
      const send = () => void worker.updateFile({ path, code: view.state.doc.toString() });
      send();
      return { update: ({ docChanged }) => docChanged && send() };
    }),
    linter(lint, { delay: 300 }),
    lintGutter(),
    autocompletion({
      override: [({ pos, explicit }) => complete(worker, path, { pos, explicit })],
    }),
    hoverTooltip(async (_view, pos) => await typeAt(worker, path, pos)),
    keymap.of(lintKeymap),
  ];
}

async function complete(
  worker: WorkerShape,
  path: string,
  context: Pick<CompletionContext, 'pos' | 'explicit'>,
) {
  return await worker.getAutocompletion({ path, context });
}

async function typeAt(worker: WorkerShape, path: string, pos: number) {
  const found = await worker.getHover({ path, pos });
  if (!found?.quickInfo) return null;
  const { displayParts = [], documentation = [] } = found.quickInfo;
  const textOf = (parts: readonly { readonly text: string }[]) =>
    parts.map(({ text }) => text).join('');
  const create = () => {
    const dom = document.createElement('div');
    dom.className = 'type-hint';
    const type = document.createElement('code');
    type.textContent = textOf(displayParts);
    dom.append(type, textOf(documentation));
    return { dom };
  };
  return { pos: found.start, end: found.end, create };
}
