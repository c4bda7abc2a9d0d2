/** WebAssembly instructions in their binary form. The nesting has no meaning. */
export type Code = readonly (number | Code)[];

/** One function with a memory of its own. Its parameters are the locals 0 and 1, and local 2 is a vector. */
export interface SimdModule {
  readonly memory: Uint8Array;
  run(at: number, end: number): void;
}

/** The part of the global that we use. The language's library files do not declare it. */
declare const WebAssembly: {
  readonly Module: new (code: Uint8Array) => object;
  readonly Instance: new (module: object) => { readonly exports: unknown };
};

const [i32, v128] = [0x7f, 0x7b];
const alignment = 4;
const pageBytes = 65_536;

/** The few instructions that our loops need. */
export const simd = {
  get: (local: number): Code => [0x20, local],
  set: (local: number): Code => [0x21, local],
  /** From 0 to 63. */
  constant: (value: number): Code => [0x41, value],
  /** Eight lanes of 16 bits with this value. */
  lanes16: (value: number): Code => vector(0x0c, new Array(8).fill([value & 255, value >> 8])),
  load: (offset: number): Code => vector(0x00, alignment, unsigned(offset)),
  store: (offset: number): Code => vector(0x0b, alignment, unsigned(offset)),
  xor: vector(0x51),
  shiftLeft32: vector(0xab),
  shiftRight32: vector(0xad),
  shiftLeft16: vector(0x8b),
  shiftRight16: vector(0x8d),
  add16: vector(0x8e),
  multiply16: vector(0x95),
  /** `do { body } while ((at += 16) < end)` */
  eachWord: (body: Code): Code => [
    0x03,
    0x40,
    body,
    [0x20, 0, 0x41, 16, 0x6a, 0x22, 0],
    [0x20, 1, 0x49, 0x0d, 0],
    0x0b,
  ],
} as const;

/** Returns undefined where WebAssembly or its SIMD instructions are missing or forbidden. */
export function compileSimd(code: Code, memoryBytes: number): SimdModule | undefined {
  const body = [1, 1, v128, ...flatten(code), 0x0b];
  const bytes = Uint8Array.from([
    ...[0x00, 0x61, 0x73, 0x6d, 1, 0, 0, 0],
    ...section(1, [1, 0x60, 2, i32, i32, 0]),
    ...section(3, [1, 0]),
    ...section(5, [1, 0, ...unsigned(Math.ceil(memoryBytes / pageBytes))]),
    ...section(7, [2, ...name('run'), 0, 0, ...name('memory'), 2, 0]),
    ...section(10, [1, ...unsigned(body.length), ...body]),
  ]);
  try {
    const { exports } = new WebAssembly.Instance(new WebAssembly.Module(bytes));
    const { memory, run } = exports as { memory: { buffer: ArrayBuffer }; run: SimdModule['run'] };
    return { memory: new Uint8Array(memory.buffer), run };
  } catch {
    return undefined;
  }
}

function vector(opcode: number, ...immediates: Code): Code {
  return [0xfd, unsigned(opcode), immediates];
}

function flatten(code: Code): readonly number[] {
  return code.flatMap((each) => (typeof each === 'number' ? each : flatten(each)));
}

function section(id: number, content: readonly number[]): readonly number[] {
  return [id, ...unsigned(content.length), ...content];
}

function name(text: string): readonly number[] {
  return [text.length, ...[...text].map((letter) => letter.charCodeAt(0))];
}

/** LEB128, WebAssembly's form of unsigned numbers. */
function unsigned(value: number): readonly number[] {
  return value < 128 ? [value] : [(value & 127) | 128, ...unsigned(value >>> 7)];
}
