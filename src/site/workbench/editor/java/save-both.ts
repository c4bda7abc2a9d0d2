import { baseName } from '../../../../base/paths.ts';
import { fill } from '../../../../ui/translate.ts';
import { answers, ask } from '../../../frame/ask.ts';
import type { EditorContext, FilePlace } from '../editor-context.ts';
import type { OpenFile } from '../open-file.ts';

interface Texts {
  readonly java: string;
  readonly typeScript: string;
  readonly className?: string | undefined;
}

/**
 * Saves the Java and the TypeScript side by side, and shows the TypeScript. One of them goes into `file`.
 * Returns the place of the TypeScript, or undefined if the learner declines to replace a file.
 */
export async function saveBoth(
  file: OpenFile,
  texts: Texts,
  context: EditorContext,
): Promise<FilePlace | undefined> {
  const { machine, editor } = file;
  const { files } = context.sandbox();
  const isTypeScript = /\.m?ts$/.test(file.path);
  const [own, other] = isTypeScript
    ? [texts.typeScript, texts.java]
    : [texts.java, texts.typeScript];
  const read = (at: string) =>
    files.read(machine, at).then(
      (bytes) => new TextDecoder().decode(bytes),
      () => other,
    );
  const twin = file.path.replace(/\w+$/, isTypeScript ? 'java' : 'ts');
  // A second class that is pasted into the same file leaves the first one's Java alone.
  const name = isTypeScript && texts.className;
  const isSecond = name && !(await read(twin)).split(/[\s{]/).includes(name);
  const path = isSecond ? twin.replace(/[^/]+$/, () => `${name}.java`) : twin;
  const old = await read(path);
  const question = fill(context.words.javaReplaceFile, { name: baseName(path) });
  if (old !== other && !(await ask(question, answers.replace))) return undefined;

  await files.write(machine, path, other);
  if (!isTypeScript) void context.runner.saved(machine, path);
  editor.replace(own);
  editor.closeDiff();
  await editor.save();
  if (isTypeScript && !editor.isDirty)
    file.status.value = fill(context.words.javaSaved, { name: baseName(path) });
  const place = { machine, path: isTypeScript ? file.path : path };
  if (isTypeScript && texts.className) await context.addTab({ machine, path });
  await context.open(place);
  return place;
}
