import { type Code, compileSimd, type SimdModule, simd } from '../../../base/simd.ts';

/** The memory starts with the states of four generators. */
const stateBytes = 16;

/** Fills payloads with the letters A to Z. As in Kafka, each record gets new ones. */
export class RandomPayload {
  /** The payload. `next` overwrites it. */
  readonly bytes: Uint8Array;
  readonly #fill: SimdModule['run'];

  /** `seed` is any 32-bit number. */
  constructor(sizeBytes: number, seed: number) {
    const memoryBytes = stateBytes * (2 + Math.floor(sizeBytes / stateBytes));
    const { memory, run } = compileSimd(lettersCode(), memoryBytes) ?? withoutSimd(memoryBytes);
    const states = [1, 2, 3, 4].map((lane) => Math.imul(seed + lane, 0x9e3779b1) || 1);
    new Int32Array(memory.buffer).set(states);
    this.bytes = memory.subarray(stateBytes, stateBytes + sizeBytes);
    this.#fill = run;
  }

  next(): Uint8Array {
    this.#fill(stateBytes, stateBytes + this.bytes.length);
    return this.bytes;
  }
}

/** Runs xorshift32 (Marsaglia) in four lanes, and turns each 16 bits into a letter. */
function lettersCode(): Code {
  const { get, set, load, store, constant, lanes16, xor, add16, multiply16, eachWord } = simd;
  const { shiftLeft16, shiftRight16, shiftLeft32, shiftRight32 } = simd;
  const [at, state] = [0, 2];
  const mix = (shift: Code, bits: number) => [
    get(state),
    get(state),
    constant(bits),
    shift,
    xor,
    set(state),
  ];
  const below26 = [
    [mix(shiftLeft32, 13), mix(shiftRight32, 17), mix(shiftLeft32, 5)],
    [get(state), constant(5), shiftRight16, lanes16(26), multiply16, constant(11), shiftRight16],
  ];
  const letters = [below26, below26, constant(8), shiftLeft16, add16, lanes16(0x4141), add16];
  return [
    [constant(0), load(0), set(state)],
    eachWord([get(at), letters, store(0)]),
    [constant(0), get(state), store(0)],
  ];
}

function withoutSimd(memoryBytes: number): SimdModule {
  const memory = new Uint8Array(memoryBytes);
  const states = new Int32Array(memory.buffer);
  const run = (start: number, end: number) => {
    let state = states[0] ?? 1;
    for (let at = start; at < end; at += 2) {
      state ^= state << 13;
      state ^= state >>> 17;
      state ^= state << 5;
      memory[at] = 65 + (((state & 0xffff) * 26) >> 16);
      memory[at + 1] = 65 + (((state >>> 16) * 26) >> 16);
    }
    states[0] = state;
  };
  return { memory, run };
}
