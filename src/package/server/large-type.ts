/** The symbols of a join code. Each has five rows of five dots, and each row is one digit of base 32. */
const glyphs: Readonly<Record<string, string>> = {
  ...{ A: 'ehvhh', B: 'uhuhu', C: 'fgggf', D: 'uhhhu', E: 'vgugv', F: 'vgugg', G: 'fgjhf' },
  ...{ H: 'hhvhh', J: '111he', K: 'hisih', M: 'hrlhh', N: 'hpljh', P: 'uhugg', Q: 'ehlid' },
  ...{ R: 'uhuih', S: 'fge1u', T: 'v4444', U: 'hhhhe', V: 'hhha4', W: 'hhlrh', X: 'ha4ah' },
  ...{ Y: 'ha444', Z: 'v248v', 2: 'u1egv', 3: 'u1e1u', 4: 'iiv22', 5: 'vgu1u', 6: 'eguhe' },
  ...{ 7: 'v1244', 8: 'ehehe', 9: 'ehf1e', '-': '00e00' },
};

/** Draws a join code for a terminal, five lines high. */
export function inLargeType(code: string): string {
  const dots = (symbol: string, row: number) =>
    Number.parseInt(glyphs[symbol]?.[row] ?? '0', 32)
      .toString(2)
      .padStart(7, '0');
  const rows = [0, 1, 2, 3, 4].map((row) => [...code].map((symbol) => dots(symbol, row)).join(''));
  return rows.join('\n').replaceAll('0', ' ').replaceAll('1', '█');
}
