import { sha256 } from '@noble/hashes/sha2.js';
import { toHex } from '../../base/hex.ts';
import type { Random } from '../../base/random.ts';
import type { EntryMessage } from '../messages/client-messages.ts';
import { newJoinCode, positionsIn, roomNamedIn } from '../people/join-code.ts';

/**
 * The rooms of a cluster have numbers, which are also the partitions of their events. Codes and tokens tell the room,
 * so every server knows where a browser belongs without asking.
 */

export interface RoomAddress {
  readonly room: number;
  /** The number of rooms with which the server starts. The owner's further classes have the numbers after them. */
  readonly roomCount: number;
}

/** A token has two digits for its room. */
export const classesMax = 100;

/** Returns the room of a join code: the number at its start, or else the sum of its symbols, modulo the number of rooms. */
export function roomOfCode(code: string, roomCount: number): number {
  const sum = positionsIn(code).reduce((total, position) => total + position, 0);
  return roomNamedIn(code) ?? Math.abs(sum) % roomCount;
}

/** Returns a new join code that leads to this room. */
export function newCodeFor(random: Random, { room, roomCount }: RoomAddress): string {
  if (roomCount <= room) return tokenFor(room, newJoinCode(random));
  for (;;) {
    const code = newJoinCode(random);
    if (roomOfCode(code, roomCount) === room) return code;
  }
}

/** Adds the room to a token. Tokens of room 0 have no number. */
export function tokenFor(room: number, secret: string): string {
  return room === 0 ? secret : `${room}.${secret}`;
}

export function roomOfToken(token: string): number {
  return Number(/^(\d{1,2})\./.exec(token)?.[1] ?? 0);
}

/**
 * Returns the token of a room's instructors. With several rooms, it reveals neither the secret nor the tokens of other
 * rooms.
 */
export function instructorTokenFor(room: number, secret: string, roomCount: number): string {
  return roomCount === 1 && room === 0 ? secret : linkTokenFor(room, secret, 0);
}

/** Returns a token that opens only this room. `epoch` counts how often the owner has replaced it. */
export function linkTokenFor(room: number, secret: string, epoch: number): string {
  const text = `${epoch === 0 ? '' : `link ${epoch} `}room ${room} ${secret}`;
  return tokenFor(room, toHex(sha256(new TextEncoder().encode(text))).slice(0, 32));
}

/** Returns the room that a browser wants to enter with its first message. */
export function roomOfEntry(entry: EntryMessage, roomCount: number): number {
  if (entry.type === 'sign-in') return roomNamedIn(entry.code) ?? 0;
  if (entry.type === 'join') return roomOfCode(entry.code, roomCount);
  return ('room' in entry ? entry.room : undefined) ?? roomOfToken(entry.token);
}
