import { InexactError, NumberFormatException, notNull } from './exceptions.ts';
import * as longs from './longs.ts';
import { trim } from './strings.ts';

/** `Integer.parseInt`. It rejects "", " 1" and "1x", which JavaScript would read. */
export function parseInteger(text: string | null, radix = 10): number {
  return Number(parseWhole(text, radix, 32));
}

export function parseLong(text: string | null, radix = 10): longs.Long {
  return parseWhole(text, radix, 64);
}

/** For a `short` or a `byte`. */
export function parseSmall(text: string | null, bits: number): number {
  const value = parseInteger(text);
  if (value === (value << (32 - bits)) >> (32 - bits)) return value;
  throw new NumberFormatException(`Value out of range. Value:"${text}" Radix:10`);
}

function parseWhole(text: string | null, radix: number, bits: number): longs.Long {
  if (text === null) throw new NumberFormatException('Cannot parse null string');
  if (radix === 10 && /^-?\d{1,9}$/.test(text)) return Number(text) + 0;
  if (/(?!\d)\p{Nd}/u.test(text)) throw new InexactError(`Cannot read the digits of "${text}"`);
  const digits = Array.from(text.replace(/^[+-]/, ''), (each) => Number.parseInt(each, radix));
  if (digits.length === 0 || digits.some(Number.isNaN)) throw notANumber(text, radix);
  const size = digits.reduce((sum, digit) => sum * BigInt(radix) + BigInt(digit), 0n);
  const value = text.startsWith('-') ? -size : size;
  if (BigInt.asIntN(bits, value) !== value) throw notANumber(text, radix);
  return longs.of(value);
}

/** `Integer.toHexString` and its relatives. */
export function unsignedText(value: longs.Long, bits: number, radix: number): string {
  return BigInt.asUintN(bits, BigInt(value)).toString(radix);
}

/** `Math.rint`. */
export function roundToEven(value: number): number {
  return Math.abs(value % 1) === 0.5 ? 2 * Math.round(value / 2) : Math.round(value);
}

export function parseDouble(text: string | null): number {
  const number = trim(notNull(text));
  if (number === '') throw new NumberFormatException('empty String');
  if (/^[+-]?0x.*p/i.test(number)) throw new InexactError(`Cannot read the digits of "${text}"`);
  if (/^[+-]?\d*\.\d*\./.test(number)) throw new NumberFormatException('multiple points');
  if (!/^[+-]?(NaN|Infinity|(\d+(\.\d*)?|\.\d+)([eE][+-]?\d+)?[dDfF]?)$/.test(number))
    throw notANumber(notNull(text));
  return Number.parseFloat(number);
}

function notANumber(text: string, radix = 10): Error {
  const under = radix === 10 ? '' : ` under radix ${radix}`;
  return new NumberFormatException(`For input string: "${text}"${under}`);
}

/** Applies the flags and the width of a format such as `%+,10d` to a number's digits. */
export function padNumber(digits: string, flags: string, width: number): string {
  const [, minus, whole, fraction] = /^(-?)([\da-f]+)(.*)/i.exec(digits) ?? [];
  let text = digits;
  if (whole !== undefined) {
    const sign = minus || (/[+ ]/.exec(flags)?.[0] ?? '');
    const number = (flags.includes(',') ? whole.replace(/\B(?=(...)+$)/g, ',') : whole) + fraction;
    text = sign + number.padStart(flags.includes('0') ? width - sign.length : 0, '0');
  }
  return flags.includes('-') ? text.padEnd(width) : text.padStart(width);
}

/** DecimalFormat, for patterns such as `#,##0.0#` and `0%`. It rounds an exact half to the even digit. */
export function formatDecimal(pattern: string, value: number): string {
  if (Number.isNaN(value)) return 'NaN';
  const [, before = '', zeros = '', optional = '', percent = ''] =
    /([#,0]+)\.?(0*)(#*)(%?)/.exec(pattern) ?? [];
  const sign = value < 0 || Object.is(value, -0) ? '-' : '';
  const size = Math.abs(percent ? value * 100 : value);
  if (!Number.isFinite(size)) return `${sign}∞${percent}`;
  if (size >= 2 ** 53) throw new InexactError(`The lab's DecimalFormat cannot write ${value}.`);
  const digits = zeros.length + optional.length;
  const evenHalf = new RegExp(`^\\d+\\.\\d{${digits}}(?<=[02468]\\.?)(?=50*$)`).exec(
    size.toFixed(100),
  );
  const [whole = '', all = ''] = (evenHalf?.[0] ?? size.toFixed(digits)).split('.');
  const fraction = all.replace(/0+$/, '').padEnd(zeros.length, '0');
  const least = before.replace(/[#,]/g, '').length || Number(zeros === '');
  const grouped = padNumber(
    whole.replace(/^0/, '').padStart(least, '0'),
    before.includes(',') ? ',' : '',
    0,
  );
  return `${sign}${grouped}${fraction && `.${fraction}`}${percent}`;
}
