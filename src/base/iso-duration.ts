/** Parses `PnDTnHnMnS`, as Java's `Duration` does. Returns milliseconds, or undefined for other text. */
export function isoDurationMs(text: string): number | undefined {
  const match =
    /^([+-]?)P(?:(\d+)D)?(?:T(?=\d)(?:(\d+)H)?(?:(\d+)M)?(?:(\d+(?:\.\d+)?)S)?)?$/i.exec(text);
  if (match === null || text.length < 3) return undefined;
  const [, sign, days = 0, hours = 0, minutes = 0, seconds = 0] = match;
  const hoursInAll = Number(days) * 24 + Number(hours);
  const milliseconds = ((hoursInAll * 60 + Number(minutes)) * 60 + Number(seconds)) * 1000;
  return sign === '-' ? -milliseconds : milliseconds;
}
