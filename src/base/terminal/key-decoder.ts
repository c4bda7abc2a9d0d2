/** A key as the line editor and the pager see it: text, or a name such as `left`, `ctrl-a` or `alt-b`. */
export type Key = { readonly text: string } | { readonly name: string };

const finalNames: Readonly<Record<string, string>> = {
  A: 'up',
  B: 'down',
  C: 'right',
  D: 'left',
  F: 'end',
  H: 'home',
  '1~': 'home',
  '3~': 'delete',
  '4~': 'end',
  '5~': 'page-up',
  '6~': 'page-down',
};

const controlNames: Readonly<Record<string, string>> = {
  '\r': 'enter',
  '\n': 'enter',
  '\t': 'tab',
  '\b': 'backspace',
  '\u007f': 'backspace',
};

const modifiers: Readonly<Record<string, string>> = { 3: 'alt-', 5: 'ctrl-' };

/** A paste that is longer is cut. */
const pasteLengthMax = 1_000_000;

const escapeCode = '\u001b';
const pasteStart = `${escapeCode}[200~`;
const pasteEnd = `${escapeCode}[201~`;
/** The first letters of an escape sequence. */
const unfinished = new RegExp(`^${escapeCode}([[O][0-9;]{0,12})?$`);
/** `1;5C` is ctrl-right. */
const sequence = new RegExp(`^${escapeCode}[[O](\\d*)(?:;(\\d))?([A-Za-z~])`);

/** Turns the bytes of a terminal in raw mode into keys. An unfinished key waits for the next bytes. */
export class KeyDecoder {
  readonly #decoder = new TextDecoder();
  #rest = '';

  push(bytes: Uint8Array): readonly Key[] {
    this.#rest += this.#decoder.decode(bytes, { stream: true });
    const keys: Key[] = [];
    while (this.#rest !== '' && !unfinished.test(this.#rest)) {
      const key = this.#rest.startsWith(pasteStart) ? this.#takePaste() : this.#takeKey();
      if (key === undefined) break;
      keys.push(key);
    }
    return keys;
  }

  #take(length: number): string {
    const taken = this.#rest.slice(0, length);
    this.#rest = this.#rest.slice(length);
    return taken;
  }

  #takeKey(): Key {
    const [all, number = '', modifier = '', final = ''] = sequence.exec(this.#rest) ?? [];
    if (all !== undefined) {
      this.#take(all.length);
      const name = finalNames[final === '~' ? `${number}~` : final] ?? 'unknown';
      return { name: (modifiers[modifier] ?? '') + name };
    }
    const text = /^\P{Cc}+/u.exec(this.#rest)?.[0];
    if (text !== undefined) return { text: this.#take(text.length) };
    const isAlt = this.#rest.startsWith(escapeCode);
    const letter = this.#take(isAlt ? 2 : 1).slice(-1);
    // An earlier Escape must not swallow an interrupt.
    if (letter === '\u0003') return { name: 'ctrl-c' };
    const control =
      letter < ' ' ? `ctrl-${String.fromCharCode(letter.charCodeAt(0) + 96)}` : letter;
    return { name: (isAlt ? 'alt-' : '') + (controlNames[letter] ?? control).toLowerCase() };
  }

  #takePaste(): Key | undefined {
    const end = this.#rest.indexOf(pasteEnd);
    if (end === -1 && this.#rest.length < pasteLengthMax) return undefined;
    const pasted = this.#take(end === -1 ? this.#rest.length : end + pasteEnd.length);
    const text = pasted.replace(pasteStart, '').replace(pasteEnd, '').replace(/\r\n?/g, '\n');
    // A tab in a paste is a blank, not a completion.
    return { text: text.replaceAll('\t', '    ').replace(/\n$/, '') };
  }
}
