import type { Extension } from '@codemirror/state';
import {
  Decoration,
  type EditorView,
  MatchDecorator,
  ViewPlugin,
  type ViewUpdate,
} from '@codemirror/view';

const indents = new MatchDecorator({
  regexp: /^[ \t]+/g,
  decoration: Decoration.mark({ attributes: { style: 'white-space: pre' } }),
});

/** Keeps a line's first word beside its number. A narrow editor would wrap a long word right after the indent. */
export const unbrokenIndent: Extension = ViewPlugin.define(
  (view: EditorView) => ({
    marks: indents.createDeco(view),
    update(update: ViewUpdate): void {
      this.marks = indents.updateDeco(update, this.marks);
    },
  }),
  { decorations: ({ marks }) => marks },
);
