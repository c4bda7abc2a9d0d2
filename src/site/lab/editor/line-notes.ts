import { type Extension, RangeSet, StateEffect, StateField } from '@codemirror/state';
import { EditorView, GutterMarker, gutter } from '@codemirror/view';
import { flowOf } from '../panels/topology/node-flow.ts';
import { operatorsOf } from '../panels/topology/operators.ts';
import type { EditorContext, FilePlace } from './editor-context.ts';

/** A record's key and value, or the column's heading. */
type LineNote = { readonly key: string; readonly value: string } | { readonly heading: string };

/** By line number. */
export type LineNotes = ReadonlyMap<number, LineNote>;

export const setNotes = StateEffect.define<LineNotes>();

class NoteMarker extends GutterMarker {
  readonly #note: LineNote;

  constructor(note: LineNote) {
    super();
    this.#note = note;
  }

  override eq(other: NoteMarker): boolean {
    return JSON.stringify(this.#note) === JSON.stringify(other.#note);
  }

  override toDOM(): Node {
    const note = this.#note;
    const element = (tag: string, textContent: string) =>
      Object.assign(document.createElement(tag), { textContent });
    if ('heading' in note) return element('small', note.heading);
    const record = element('samp', note.value);
    if (note.key !== '') record.prepend(element('span', `${note.key}: `));
    record.title = record.textContent ?? '';
    return record;
  }
}

export const notesField = StateField.define<RangeSet<GutterMarker>>({
  create: () => RangeSet.empty,
  update(markers, { effects, changes, newDoc }) {
    const notes = effects.find((effect) => effect.is(setNotes))?.value;
    if (notes === undefined) return markers.map(changes);
    const noted = [...notes]
      .filter(([line]) => 1 <= line && line <= newDoc.lines)
      .map(([line, note]) => new NoteMarker(note).range(newDoc.line(line).from));
    return RangeSet.of(noted, true);
  },
});

/** A column to the right of the code. It takes room only while there are notes. */
export const notesColumn: Extension = [
  notesField,
  gutter({ class: 'line-notes', side: 'after', markers: ({ state }) => state.field(notesField) }),
  EditorView.editorAttributes.from(notesField, ({ size }) => ({ class: size ? 'has-notes' : '' })),
];

/** Returns the last output of each operator of a running Streams program. */
export async function readLineNotes(
  { machine, path }: FilePlace,
  { sandbox, words, runner }: EditorContext,
): Promise<LineNotes> {
  const notes = new Map<number, LineNote>();
  if (!(await runner.isRunning(machine, path))) return notes;
  const { readInstances } = await import('../panels/topology/streams-instances.ts');
  const { instances } = await readInstances(sandbox(), machine);
  for (const { observation } of instances.filter(({ isRunning }) => isRunning)) {
    const { subTopologies, places, edges } = observation;
    // A line may have several operators. The last one has its result.
    for (const { place, output } of subTopologies.flatMap(({ nodes }) =>
      operatorsOf(nodes, places),
    )) {
      if (place?.path === path) notes.set(place.line, noteOf(flowOf(output, edges).last));
    }
  }
  if (0 < notes.size) notes.set(Math.min(...notes.keys()) - 1, { heading: words.lastOutputs });
  return notes;
}

/** Splits `key: value`. A null key is left out. */
function noteOf(record: string): LineNote {
  const [, key = '', value = ''] = /^(.*?): (.*)$/s.exec(record) ?? [];
  return { key: key === 'null' ? '' : key, value };
}
