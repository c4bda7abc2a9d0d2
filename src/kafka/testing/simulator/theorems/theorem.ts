/** Describes how a theorem was broken. */
export interface Finding {
  readonly theorem: string;
  readonly expected: string;
  readonly found: string;
}

/** Reports a broken theorem. The first report ends the simulation. */
export type Report = (finding: Finding) => void;
