/** The state of a ZooKeeper ensemble for a page: plain data of limited size. */
export interface ZooKeeperReport {
  readonly servers: readonly ZooKeeperServerReport[];
  readonly sessions: readonly SessionReport[];
  /** The first znodes of the controller, the brokers and the topics. Empty while the ensemble does not respond. */
  readonly znodes: readonly { readonly path: string; readonly text: string }[];
}

export interface ZooKeeperServerReport {
  readonly address: string;
  /** `leader`, `follower` or `standalone`. Undefined if the server is down or has no quorum. */
  readonly mode: string | undefined;
  /** The lines `name: value` of `stat`, or of `srvr` if `stat` is not in the whitelist. */
  readonly stat: Readonly<Record<string, string>>;
  /** The values of `mntr`. Empty if it is not in the whitelist. */
  readonly mntr: Readonly<Record<string, string>>;
}

export interface SessionReport {
  readonly id: string;
  /** Undefined if `dump` is not in the whitelist. Only sessions with ephemeral znodes are known then. */
  readonly timeoutMs: number | undefined;
  readonly ephemerals: readonly string[];
}
