// As since Java 19: the closest of the shortest decimals that read back as the number, with at least two digits.

/** The significant digits of a positive number, and the power of ten of the first one. */
interface Digits {
  readonly digits: string;
  readonly exponent: number;
}

function read(exponential: string): Digits {
  const [mantissa = '', exponent] = exponential.split('e');
  return { digits: mantissa.replace('.', '').replace(/(?<=.)0+$/, ''), exponent: Number(exponent) };
}

function digitsOfDouble(value: number): Digits {
  const shortest = read(value.toExponential());
  return shortest.digits.length > 1 ? shortest : read(value.toExponential(1));
}

function digitsOfFloat(value: number): Digits {
  for (let fraction = 1; ; fraction++) {
    // Java rounds an exact half to the even digit.
    const longer = value.toExponential(fraction + 1);
    const goesDown = Number(longer) === value && /[02468]5e/.test(longer);
    const nearest = goesDown ? longer.replace('5e', 'e') : value.toExponential(fraction);
    if (Math.fround(Number(nearest)) === value) return read(nearest);
    // The floats below a power of two lie closer together, so the next decimal above it may still fit.
    const above = Number(nearest) + 10 ** (read(nearest).exponent - fraction);
    if (Math.fround(above) === value) return read(above.toExponential(fraction));
  }
}

function written(value: number, digitsOf: (size: number) => Digits): string {
  if (!Number.isFinite(value)) return String(value);
  if (value === 0) return Object.is(value, -0) ? '-0.0' : '0.0';
  const sign = value < 0 ? '-' : '';
  const { digits, exponent } = digitsOf(Math.abs(value));
  if (exponent < -3 || exponent >= 7)
    return `${sign}${digits[0]}.${digits.slice(1) || 0}E${exponent}`;
  if (exponent < 0) return `${sign}0.${'0'.repeat(-exponent - 1)}${digits}`;
  const whole = digits.slice(0, exponent + 1).padEnd(exponent + 1, '0');
  return `${sign}${whole}.${digits.slice(exponent + 1) || 0}`;
}

/** `Double.toString`: 2 is "2.0", and 10,000,000 is "1.0E7". */
export function doubleToString(value: number): string {
  return written(value, digitsOfDouble);
}

/** `Float.toString`. */
export function floatToString(value: number): string {
  return written(value, digitsOfFloat);
}
