import type { Conditional, Word } from './syntax.ts';

/** A word of a condition. The text is undefined where the word is quoted: then it is no operator. */
export interface ConditionItem {
  readonly text: string | undefined;
  readonly word: Word;
  /** `&&`, `<` and the like inside `[[ ]]`, which cannot be operands. */
  readonly isOperator?: boolean;
}

const unaryOperators = /^-[abcdefghknoprstuvwxzGLNOS]$/;
const binaryOperators = /^(=|==|!=|=~|<|>|-eq|-ne|-lt|-le|-gt|-ge|-nt|-ot|-ef)$/;

/** Reads a condition of `[[ ]]` or of `[ ]`, where `-a` and `-o` stand for `&&` and `||`. */
export class ConditionReader {
  readonly #items: readonly ConditionItem[];
  readonly #and: string;
  readonly #or: string;
  readonly #fail: (message: string) => Error;
  #at = 0;

  constructor(
    items: readonly ConditionItem[],
    operators: { and: string; or: string },
    fail: (message: string) => Error,
  ) {
    this.#items = items;
    this.#and = operators.and;
    this.#or = operators.or;
    this.#fail = fail;
  }

  read(): Conditional {
    const condition = this.#either();
    const [, second] = this.#items;
    if (this.#at === this.#items.length) return condition;
    const isShort = this.#items.length === 3;
    throw this.#fail(
      isShort ? `${second?.word.text}: binary operator expected` : 'too many arguments',
    );
  }

  #text(offset = 0): string {
    return this.#items[this.#at + offset]?.text ?? '';
  }

  #take(text: string): boolean {
    if (this.#text() !== text) return false;
    this.#at++;
    return true;
  }

  #word(): Word {
    const item = this.#items[this.#at++];
    if (item === undefined || item.isOperator === true) throw this.#fail('argument expected');
    return item.word;
  }

  #either(): Conditional {
    const left = this.#both();
    return this.#take(this.#or) ? { kind: 'or', left, right: this.#either() } : left;
  }

  #both(): Conditional {
    const left = this.#not();
    return this.#take(this.#and) ? { kind: 'and', left, right: this.#both() } : left;
  }

  #not(): Conditional {
    const isBinary = binaryOperators.test(this.#text(1)) && this.#items[this.#at + 2] !== undefined;
    if (isBinary) {
      const left = this.#word();
      const operator = this.#text();
      this.#at++;
      return { kind: 'binary', operator, left, right: this.#word() };
    }
    const isLast = this.#at === this.#items.length - 1;
    if (!isLast && this.#take('!')) return { kind: 'not', operand: this.#not() };
    if (!isLast && this.#take('(')) {
      const inner = this.#either();
      if (!this.#take(')')) throw this.#fail("`)' expected");
      return inner;
    }
    const word = this.#word();
    // Only `[` takes an operator without an operand as a word.
    const hasOperand = this.#and === '&&' || (!isLast && !this.#isEnd());
    const isTest = unaryOperators.test(word.text) && hasOperand;
    if (isTest) return { kind: 'unary', operator: word.text, operand: this.#word() };
    return { kind: 'unary', operator: '-n', operand: word };
  }

  #isEnd(): boolean {
    return [this.#and, this.#or, ')'].includes(this.#text());
  }
}
