import { isTerminal, kindOf, type Layout, stacksOf } from './layout.ts';

/** What the learner does with the panes. It decides which of them get the room. */
export interface Use {
  /** The pane in use comes first. */
  readonly recent: readonly string[];
  /** Terminals in which a command runs. */
  readonly running: readonly string[];
  /** Terminals whose last command was a console producer. Its effect shows elsewhere. */
  readonly producers: readonly string[];
  /** Terminals in which a console consumer runs. */
  readonly consumers: readonly string[];
}

/** In CSS pixels. */
export interface Metrics {
  readonly height: number;
  /** A pane's header with its border. */
  readonly header: number;
  /** A row of a terminal. */
  readonly row: number;
}

export const gap = 6;
export const unused: Use = { recent: [], running: [], producers: [], consumers: [] };

/** 8 px of padding. dockview's rounding can take another two. */
const terminalPadding = 11;
/** Twelve lines. */
const editorHeight = 222;
const drawingHeight = 170;
/** A web page, the timeline, or the performance charts with three runs. */
const pageHeight = 370;
const clusterRowHeight = 44;
const clusterHeight = 230;

/** The rows of the layout, by their index, that should grow to a height. */
type Claim = readonly [rows: readonly number[], height: number];

interface Roles {
  /** The terminal whose output the learner reads. */
  readonly lead: readonly number[];
  /** The terminal in use, which differs from the lead while it feeds a producer. */
  readonly inUse: readonly number[];
  readonly running: readonly number[];
  readonly terminals: readonly number[];
  readonly cluster: readonly number[];
  /** The editor, drawings and other panels. */
  readonly views: readonly number[];
}

/** Gives each row of a column its height. The terminal in use grows, and the others shrink to their last lines. */
export function withHeights(layout: Layout, use: Use, metrics: Metrics): Layout {
  if (!('parts' in layout) || layout.direction !== 'column') return layout;
  const rows = layout.parts.map((part) => stacksOf(part).map(({ front }) => front));
  const roles = rolesOf(rows, use);
  const heights = rows.map(() => metrics.header);
  let free = metrics.height - gap * (rows.length - 1) - metrics.header * rows.length;
  const grow = (row: number, by: number) => {
    heights[row] = (heights[row] ?? 0) + by;
    free -= by;
  };
  const claims = claimsOf(rows, roles, use, metrics);
  for (const [row, height] of claims.flatMap(([all, each]) =>
    all.map((row) => [row, each] as const),
  )) {
    const missing = Math.max(0, metrics.header + height - (heights[row] ?? 0));
    // A row that is not in use gets all of a claim or nothing, so that it shows whole lines.
    const takesPart = roles.views.includes(row) || roles.lead.includes(row);
    if (missing <= free || takesPart) grow(row, Math.min(missing, Math.max(0, free)));
  }
  const isClusterOpen = (row: number) => clusterHeight < (heights[row] ?? 0);
  const takers = [...roles.views, ...roles.cluster.filter(isClusterOpen), ...roles.lead];
  const share = Math.max(0, free) / takers.length;
  // A few spare pixels are of more use to a view than to a terminal.
  for (const row of share < metrics.row ? takers.map(() => takers[0] ?? 0) : takers)
    grow(row, share);
  // dockview takes the gaps out of the panes' sizes.
  const margin = (gap * (rows.length - 1)) / rows.length;
  const parts = layout.parts.map((part, row) => ({ ...part, share: (heights[row] ?? 0) + margin }));
  return { ...layout, parts };
}

/** Returns the height of a terminal's pane below its header. */
export function heightOfRows(count: number, { row }: Pick<Metrics, 'row'>): number {
  return Math.ceil(count * row) + terminalPadding;
}

function rolesOf(rows: readonly (readonly string[])[], use: Use): Roles {
  const rowsWith = (panes: readonly string[]) =>
    panes.map((pane) => rows.findIndex((row) => row.includes(pane))).filter((row) => row !== -1);
  const all = rows.map((_, row) => row);
  const terminals = all.filter((row) => rows[row]?.every(isTerminal));
  const cluster = all.filter((row) => rows[row]?.join() === 'cluster');
  const byUse = [...new Set([...rowsWith(use.recent), ...all])].filter((row) =>
    terminals.includes(row),
  );
  const among = (panes: readonly string[]) => byUse.filter((row) => rowsWith(panes).includes(row));
  const inUse = byUse.slice(0, 1);
  const producers = among(use.producers);
  const effects = [...among(use.consumers), ...byUse.filter((row) => !producers.includes(row))];
  const isProducing = inUse.some((row) => producers.includes(row));
  return {
    lead: [...(isProducing ? effects : []), ...inUse].slice(0, 1),
    inUse,
    running: [...among(use.consumers), ...among(use.running)],
    terminals: byUse,
    cluster,
    views: all.filter((row) => !terminals.includes(row) && !cluster.includes(row)),
  };
}

/** The most urgent claim comes first. */
function claimsOf(
  rows: readonly (readonly string[])[],
  { lead, inUse, running, terminals, cluster, views }: Roles,
  use: Use,
  metrics: Metrics,
): readonly Claim[] {
  const lines = (count: number) => heightOfRows(count, metrics);
  const isDrawing = (row: number) => rows[row]?.every((pane) => kindOf(pane) === 'topic');
  const isPage = (row: number) =>
    rows[row]?.some((pane) => ['preview', 'performance', 'timeline'].includes(pane));
  const isClusterInUse = use.recent[0] === 'cluster';
  const alone = views.length === 0 ? lead : [];
  return [
    [cluster, clusterRowHeight],
    [lead, lines(3)],
    [inUse, lines(2)],
    [isClusterInUse ? cluster : [], clusterHeight],
    [use.recent[0] === 'timeline' ? views : [], pageHeight],
    [views, drawingHeight / 2],
    [lead, lines(6)],
    [views.filter(isDrawing), drawingHeight],
    [views.filter((row) => !isDrawing(row)), editorHeight],
    [isClusterInUse ? cluster : [], 1.5 * clusterHeight],
    [alone, lines(12)],
    [inUse, lines(3)],
    [terminals, lines(1)],
    [terminals, lines(2)],
    [views.length === 0 && terminals.length < 2 ? cluster : [], clusterHeight],
    [inUse, lines(6)],
    [views.filter(isPage), pageHeight],
    [running, lines(6)],
    [views, editorHeight + 50],
    [lead, lines(12)],
    [alone, lines(20)],
    [terminals, lines(6)],
    [cluster, clusterHeight],
    [views, 2 * editorHeight],
    [terminals, lines(12)],
  ];
}
