import { sha256 } from '@noble/hashes/sha2.js';
import { toHex } from '../../base/hex.ts';
import type { Random } from '../../base/random.ts';
import type { EntryMessage } from '../messages/client-messages.ts';
import { classNamedIn, newJoinCode, positionsIn } from '../people/join-code.ts';

/**
 * The classes of a cluster have numbers, which are also the partitions of their events. Codes and tokens tell the class,
 * so every server knows where a browser belongs without asking.
 */

export interface ClassAddress {
  readonly room: number;
  /** The number of classes with which the server starts. The owner's further classes have the numbers after them. */
  readonly initialClassCount: number;
}

/** Deleted classes do not count. */
export const classesMax = 100;
/** A token has up to three digits for its class. No number is used twice, so an old link never opens a new class. */
export const classNumberMax = 999;

/** Returns the class of a join code: the number at its start, or else the sum of its symbols, modulo the number of classes. */
export function classOfCode(code: string, initialClassCount: number): number {
  const sum = positionsIn(code).reduce((total, position) => total + position, 0);
  return classNamedIn(code) ?? Math.abs(sum) % initialClassCount;
}

/** Returns a new join code that leads to this class. */
export function newCodeFor(random: Random, { room, initialClassCount }: ClassAddress): string {
  if (initialClassCount <= room) return tokenFor(room, newJoinCode(random));
  for (;;) {
    const code = newJoinCode(random);
    if (classOfCode(code, initialClassCount) === room) return code;
  }
}

/** Adds the class to a token. Tokens of class 0 have no number. */
export function tokenFor(classNumber: number, secret: string): string {
  return classNumber === 0 ? secret : `${classNumber}.${secret}`;
}

export function classOfToken(token: string): number {
  return Number(/^(\d{1,3})\./.exec(token)?.[1] ?? 0);
}

/**
 * Returns the token of a class's instructors. With several classes, it reveals neither the secret nor the tokens of other
 * classes.
 */
export function instructorTokenFor(
  classNumber: number,
  secret: string,
  initialClassCount: number,
): string {
  return initialClassCount === 1 && classNumber === 0
    ? secret
    : linkTokenFor(classNumber, secret, 0);
}

/** Returns a token that opens only this class. `epoch` counts how often the owner has replaced it. */
export function linkTokenFor(classNumber: number, secret: string, epoch: number): string {
  const text = `${epoch === 0 ? '' : `link ${epoch} `}room ${classNumber} ${secret}`;
  return tokenFor(classNumber, toHex(sha256(new TextEncoder().encode(text))).slice(0, 32));
}

/** Returns the class that a browser wants to enter with its first message. */
export function classOfEntry(entry: EntryMessage, initialClassCount: number): number {
  if (entry.type === 'sign-in') return classNamedIn(entry.code) ?? 0;
  if (entry.type === 'join') return classOfCode(entry.code, initialClassCount);
  return ('room' in entry ? entry.room : undefined) ?? classOfToken(entry.token);
}
