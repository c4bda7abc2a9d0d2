/** An order, a payment or the like. `id` and `at` together identify it. */
export interface BusinessRecord {
  readonly id: number;
  /** When the producer accepted it, in milliseconds since the epoch. */
  readonly at: number;
  readonly [field: string]: unknown;
}

/** Returns undefined for a text that is not such a record. */
export function parseRecord(text: string): BusinessRecord | undefined {
  try {
    const record = JSON.parse(text);
    return typeof record?.id === 'number' && typeof record.at === 'number' ? record : undefined;
  } catch {
    return undefined;
  }
}

export function parseRecords(lines: readonly string[]): readonly BusinessRecord[] {
  return lines.flatMap((line) => parseRecord(line) ?? []);
}

export function identityOf({ id, at }: BusinessRecord): string {
  return `${id}@${at}`;
}
