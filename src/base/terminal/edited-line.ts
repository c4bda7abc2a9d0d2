/** Which letters next to the cursor a key means. A pattern for `before` ends at the cursor. */
type Span = readonly [side: 'before' | 'after', letters: RegExp];

const letterBefore: Span = ['before', /.$/su];
const letterAfter: Span = ['after', /^./su];
const allBefore: Span = ['before', /^.+$/su];
const allAfter: Span = ['after', /^.+$/su];
const wordBefore: Span = ['before', /[\p{L}\p{N}_]*[^\p{L}\p{N}_]*$/u];
const wordAfter: Span = ['after', /^[^\p{L}\p{N}_]*[\p{L}\p{N}_]*/u];

/** What the keys do. What is cut comes back with `ctrl-y`. */
const keys: readonly (readonly [names: string, action: 'move' | 'delete' | 'cut', Span])[] = [
  ['left ctrl-b', 'move', letterBefore],
  ['right ctrl-f', 'move', letterAfter],
  ['home ctrl-a', 'move', allBefore],
  ['end ctrl-e', 'move', allAfter],
  ['alt-b alt-left ctrl-left', 'move', wordBefore],
  ['alt-f alt-right ctrl-right', 'move', wordAfter],
  ['backspace ctrl-h', 'delete', letterBefore],
  ['delete ctrl-d', 'delete', letterAfter],
  ['ctrl-k', 'cut', allAfter],
  ['ctrl-u', 'cut', allBefore],
  ['ctrl-w', 'cut', ['before', /\S*\s*$/]],
  ['alt-d', 'cut', wordAfter],
  ['alt-backspace', 'cut', wordBefore],
];

/** Old texts that `ctrl-_` can bring back. */
const undoMax = 200;

/** The line that is edited, cut in two by its cursor. */
export class EditedLine {
  before = '';
  after = '';
  #cut = '';
  readonly #undo: (readonly [string, string])[] = [];

  get text(): string {
    return this.before + this.after;
  }

  change(before: string, after = this.after): void {
    this.#undo.push([this.before, this.after]);
    if (undoMax < this.#undo.length) this.#undo.shift();
    [this.before, this.after] = [before, after];
  }

  /** Does what a key of bash's emacs mode does to the line. Ignores other keys. */
  press(name: string): void {
    const [, action, span] = keys.find(([names]) => names.split(' ').includes(name)) ?? [];
    if (span !== undefined) this.#reach(span, action);
    else if (name === 'ctrl-y') this.change(this.before + this.#cut);
    else if (name === 'ctrl-t') this.#swap();
    else if (name === 'ctrl-_')
      [this.before, this.after] = this.#undo.pop() ?? [this.before, this.after];
  }

  #reach([side, letters]: Span, action = 'move'): void {
    const part = letters.exec(this[side])?.[0] ?? '';
    const length = this.before.length + (side === 'before' ? -part.length : part.length);
    const [before, after] = [this.text.slice(0, length), this.text.slice(length)];
    if (action === 'move') [this.before, this.after] = [before, after];
    else if (side === 'before') this.change(before);
    else this.change(this.before, after);
    if (action === 'cut' && part !== '') this.#cut = part;
  }

  /** Swaps the letters around the cursor. */
  #swap(): void {
    if (this.after === '') this.#reach(letterBefore);
    const [left = '', right = ''] = [/.$/su.exec(this.before)?.[0], /^./su.exec(this.after)?.[0]];
    if (left === '') return;
    const before = this.before.slice(0, -left.length) + right + left;
    this.change(before, this.after.slice(right.length));
  }
}
