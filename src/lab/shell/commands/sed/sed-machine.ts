import { toBytes } from '../../streams.ts';
import { replaceMatches } from '../support/posix-regex.ts';
import type { SedFiles } from './sed-files.ts';
import type { Substitution } from './sed-replacement.ts';
import type { SedAddress, SedCommand } from './sed-script.ts';

/** What a command leads to: the next one, the one at an index, or the end of the cycle. */
type Flow = undefined | number | 'end' | 'delete' | 'restart' | 'quit' | 'quit-silent';

/** Runs a script over the lines of one input. */
export class SedMachine {
  exitStatus = 0;
  readonly #files: SedFiles;
  readonly #commands: readonly SedCommand[];
  readonly #isQuiet: boolean;
  #pattern = '';
  #hold = '';
  #line = 0;
  #hasSubstituted = false;
  #lastRegex: RegExp | undefined;
  /** Texts that follow the line. */
  #appended: string[] = [];
  /** The open ranges, with the line where each began. */
  readonly #ranges = new Map<SedCommand, number>();

  constructor(commands: readonly SedCommand[], isQuiet: boolean, files: SedFiles) {
    this.#commands = commands;
    this.#isQuiet = isQuiet;
    this.#files = files;
    // `0,/re/` is open before the first line.
    for (const command of commands)
      if (command.from?.kind === 'line' && command.from.number === 0) this.#ranges.set(command, 0);
  }

  async run(): Promise<void> {
    for (let flow: Flow = 'end'; flow !== 'quit' && flow !== 'quit-silent'; ) {
      if (flow !== 'restart') {
        const line = await this.#files.nextLine();
        if (line === undefined) return;
        this.#pattern = line;
        this.#line++;
        this.#hasSubstituted = false;
      }
      flow = await this.#cycle();
      const isShown = flow === 'end' || flow === 'quit';
      if (isShown && !this.#isQuiet) await this.#files.writePattern(this.#pattern);
      await this.#writeAppended();
    }
  }

  async #cycle(): Promise<Flow> {
    for (let at = 0; at < this.#commands.length; ) {
      const command = this.#commands[at++];
      if (command === undefined) break;
      await this.#files.checkpoint();
      const isSelected = (await this.#isSelected(command)) !== command.isNegated;
      const flow = isSelected ? await this.#execute(command) : command.end;
      if (typeof flow === 'string') return flow;
      at = flow ?? at;
    }
    return 'end';
  }

  async #isSelected(command: SedCommand): Promise<boolean> {
    const { from, to } = command;
    if (from === undefined) return true;
    if (to === undefined) return this.#matches(from);
    const start = this.#ranges.get(command);
    if (start === undefined) {
      if (!(await this.#matches(from))) return false;
      const isOneLine = to.kind === 'line' && to.number <= this.#line;
      if (!isOneLine && !(to.kind === 'count' && to.number === 0))
        this.#ranges.set(command, this.#line);
      return true;
    }
    const isPast = to.kind === 'line' && to.number < this.#line;
    const isEnd =
      to.kind === 'count' ? start + to.number <= this.#line : isPast || (await this.#matches(to));
    if (isEnd) this.#ranges.delete(command);
    return !isPast;
  }

  async #matches(address: SedAddress): Promise<boolean> {
    switch (address.kind) {
      case 'line':
        return address.number === this.#line;
      case 'last':
        return await this.#files.isLastLine();
      case 'step':
        if (address.step === 0) return this.#line === address.first;
        return address.first <= this.#line && (this.#line - address.first) % address.step === 0;
      case 'regex':
        return this.#regex(address.regex).test(this.#pattern);
      case 'count':
        return false;
    }
  }

  #regex(regex: RegExp | undefined): RegExp {
    this.#lastRegex = regex ?? this.#lastRegex ?? /(?!)/g;
    this.#lastRegex.lastIndex = 0;
    return this.#lastRegex;
  }

  async #execute(command: SedCommand): Promise<Flow> {
    const { name, argument } = command;
    switch (name) {
      case 's':
        return command.substitution && this.#substitute(command.substitution);
      case 'd':
        return 'delete';
      case 'D':
        if (!this.#pattern.includes('\n')) return 'delete';
        this.#pattern = this.#pattern.replace(/^[^\n]*\n/, '');
        return 'restart';
      case 'n':
      case 'N':
        return this.#readNext(name);
      case 'q':
      case 'Q':
        this.exitStatus = Number(argument || 0);
        return name === 'q' ? 'quit' : 'quit-silent';
      case 'b':
        return this.#labelled(argument);
      case 't':
      case 'T': {
        const isTaken = this.#hasSubstituted === (name === 't');
        this.#hasSubstituted = false;
        return isTaken ? this.#labelled(argument) : undefined;
      }
      case 'c':
        if (command.isNegated || !this.#ranges.has(command)) await this.#files.write(argument);
        return 'delete';
      default:
        await this.#edit(command);
        return undefined;
    }
  }

  #labelled(label: string): Flow {
    const at = this.#commands.findIndex(({ name, argument }) => name === ':' && argument === label);
    return at === -1 ? 'end' : at;
  }

  /** Runs a command after which the next one follows. */
  async #edit({ name, argument, table }: SedCommand): Promise<void> {
    const pattern = this.#pattern;
    if (/[gGx]/.test(name)) this.#files.terminateLine();
    if (name === 'y')
      this.#pattern = Array.from(pattern, (letter) => table?.get(letter) ?? letter).join('');
    else if (name === 'g') this.#pattern = this.#hold;
    else if (name === 'G') this.#pattern += `\n${this.#hold}`;
    else if (name === 'h') this.#hold = pattern;
    else if (name === 'H') this.#hold += `\n${pattern}`;
    else if (name === 'x') [this.#pattern, this.#hold] = [this.#hold, pattern];
    else if (name === 'z') this.#pattern = '';
    else if (name === 'a') this.#appended.push(argument);
    else if (name === 'r') {
      const text = await this.#files.readFile(argument);
      if (text !== '') this.#appended.push(text.replace(/\n$/, ''));
    } else if (name === 'w') await this.#files.writeFile(argument, pattern);
    else await this.#write(name, argument);
  }

  async #write(name: string, argument: string): Promise<void> {
    if (name === 'l') return this.#files.write(`${visible(this.#pattern)}$`);
    if (name === 'p' || (name === 'P' && !this.#pattern.includes('\n')))
      return this.#files.writePattern(this.#pattern);
    const lines: Readonly<Record<string, string>> = {
      F: this.#files.fileName,
      P: this.#pattern.split('\n', 1)[0] ?? '',
      '=': String(this.#line),
      i: argument,
    };
    const line = lines[name];
    if (line !== undefined) await this.#files.write(line);
  }

  async #readNext(name: string): Promise<Flow> {
    if (name === 'n' && !this.#isQuiet) await this.#files.writePattern(this.#pattern);
    await this.#writeAppended();
    const line = await this.#files.nextLine();
    // GNU sed prints the pattern space where POSIX would drop it; `n` has printed it already.
    if (line === undefined) return name === 'n' ? 'quit-silent' : 'quit';
    this.#line++;
    this.#pattern = name === 'N' ? `${this.#pattern}\n${line}` : line;
    return undefined;
  }

  async #substitute(substitution: Substitution): Promise<undefined> {
    const { flags, occurrence, replacement, file } = substitution;
    let count = 0;
    let isChanged = false;
    const regex = this.#regex(substitution.regex);
    this.#pattern = replaceMatches(this.#pattern, regex, (match) => {
      count++;
      if (count < occurrence || (!flags.includes('g') && occurrence < count)) return match[0];
      isChanged = true;
      return replacement(match);
    });
    this.#hasSubstituted ||= isChanged;
    if (isChanged && flags.includes('p')) await this.#files.writePattern(this.#pattern);
    if (isChanged && file !== undefined) await this.#files.writeFile(file, this.#pattern);
  }

  async #writeAppended(): Promise<void> {
    for (const text of this.#appended.splice(0)) await this.#files.write(text);
  }
}

/** Returns text as `l` shows it. Simplified: long lines are not wrapped. */
function visible(text: string): string {
  return text.replace(/[^ -[\]-~]/gu, (character) => {
    const letter = '\\abfnrtv'['\\\x07\b\f\n\r\t\v'.indexOf(character)];
    const octal = Array.from(
      toBytes(character),
      (byte) => `\\${byte.toString(8).padStart(3, '0')}`,
    );
    return letter === undefined ? octal.join('') : `\\${letter}`;
  });
}
