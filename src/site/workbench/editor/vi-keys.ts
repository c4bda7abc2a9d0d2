import { type Extension, Facet } from '@codemirror/state';
import { type CodeMirror, Vim, vim } from '@replit/codemirror-vim';

interface ViFile {
  save(): Promise<void>;
  /** `isForced`: unsaved changes are dropped without a question. */
  quit(isForced: boolean): void;
}

/** The file of an editor. Commands such as `:w` are the same for all editors. */
const editedFile = Facet.define<ViFile>();

function fileOf({ cm6 }: CodeMirror): ViFile | undefined {
  return cm6.state.facet(editedFile)[0];
}

async function writeAndQuit(editor: CodeMirror): Promise<void> {
  await fileOf(editor)?.save();
  quit(editor, false);
}

/** Waits until the command's prompt has closed, because that gives the focus back to the editor. */
function quit(editor: CodeMirror, isForced: boolean): void {
  setTimeout(() => fileOf(editor)?.quit(isForced));
}

Vim.defineEx('write', 'w', (editor) => void fileOf(editor)?.save());
Vim.defineEx('wq', 'wq', (editor) => void writeAndQuit(editor));
Vim.defineEx('xit', 'x', (editor) => void writeAndQuit(editor));
Vim.defineEx('quit', 'q', (editor, { argString }) => quit(editor, argString?.trim() === '!'));
// Ctrl-V pastes, as in the terminal. Ctrl-Q selects a block, as in Vim on Windows.
// @ts-expect-error: the declaration requires a mode, but this key is mapped without one.
Vim.unmap('<C-v>');

/** The keys of vi, with a status line for `:w`, `:wq`, `:x`, `:q` and `:q!`. */
export function viKeys(file: ViFile): Extension {
  return [vim({ status: true }), editedFile.of(file)];
}
