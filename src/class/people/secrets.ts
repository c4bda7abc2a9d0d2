import { hmac } from '@noble/hashes/hmac.js';
import { sha256 } from '@noble/hashes/sha2.js';
import { toHex } from '../../base/hex.ts';
import { tokenFor } from '../core/class-address.ts';
import type { LearnerState } from '../core/class-event.ts';
import { personalCodeFrom } from './join-code.ts';

const utf8 = new TextEncoder();

/** Hashes a token. Only hashes are stored and compared, so neither the log nor the comparison time reveals a token. */
export function hashOf(token: string): string {
  return toHex(sha256(utf8.encode(token)));
}

/** Derives personal codes from the instructor's token. So they can be printed again, and the log does not hold them. */
export class PersonalCodes {
  readonly #classNumber: number;
  readonly #key: Uint8Array;
  /** A reset replaces the learner's state, and with it the entry here. */
  readonly #known = new WeakMap<LearnerState, string>();

  constructor(classNumber: number, instructorToken: string) {
    this.#classNumber = classNumber;
    this.#key = utf8.encode(instructorToken);
  }

  of(learner: LearnerState): string {
    const code = this.#known.get(learner) ?? this.#derive(learner);
    this.#known.set(learner, code);
    return code;
  }

  #derive({ id, codeId = id, codeEpoch, restoredCode }: LearnerState): string {
    if (restoredCode !== undefined) return tokenFor(this.#classNumber, restoredCode);
    const bytes = hmac(sha256, this.#key, utf8.encode(`personal code ${codeId} ${codeEpoch}`));
    return tokenFor(this.#classNumber, personalCodeFrom(bytes));
  }
}
