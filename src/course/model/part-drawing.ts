import { z } from 'zod';

/** The picture of a part on the start page, on a grid of 160 × 88. */
export const partDrawingSchema = z.strictObject({
  boxes: z.array(
    z.strictObject({
      kind: z.enum(['done', 'now', 'ahead', 'plain']).default('plain'),
      at: z.tuple([z.number(), z.number(), z.number(), z.number()]).describe('x, y, width, height'),
      label: z.string().default('').describe('A text, or a machine’s name for its shape.'),
    }),
  ),
  wires: z.string().optional().describe('An SVG path.'),
  brokenWires: z.string().optional().describe('An SVG path that is drawn dashed.'),
});

export type PartDrawing = z.infer<typeof partDrawingSchema>;

/** Returns two partitions, whose length follows from the part's number. */
export function defaultDrawing(part: string): PartDrawing {
  const number = Number.parseInt(part, 10);
  return { boxes: [...log(16, number % 4), ...log(46, (number + 2) % 4)] };
}

/** Draws a row of four offsets, written up to `last`. */
function log(y: number, last: number): PartDrawing['boxes'] {
  return [0, 1, 2, 3].map((offset) => {
    const written = offset < last ? 'done' : 'now';
    const kind = last < offset ? 'ahead' : written;
    return { kind, at: [26 + 28 * offset, y, 24, 24], label: String(offset) };
  });
}
