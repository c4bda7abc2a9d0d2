/** A broker's state that is only in the active controller's memory (`BrokerHeartbeatManager`). */
export interface BrokerSession {
  /** Monotonic milliseconds. */
  readonly lastContactMs: number;
  /** Metadata offset that the broker has reached; -1 if unknown. */
  readonly metadataOffset: number;
  /** Set during a controlled shutdown. All active brokers must reach this offset before the broker may stop. */
  readonly controlledShutdownOffset: number | undefined;
}

/** The sessions of all brokers. A new controller rebuilds them from heartbeats. */
export class BrokerSessions {
  readonly #byId = new Map<number, BrokerSession>();

  get(brokerId: number): BrokerSession | undefined {
    return this.#byId.get(brokerId);
  }

  /** Starts a full session for the broker, for example when a new controller takes over. */
  register(brokerId: number, nowMs: number): void {
    this.#byId.set(brokerId, {
      lastContactMs: nowMs,
      metadataOffset: -1,
      controlledShutdownOffset: undefined,
    });
  }

  touch(brokerId: number, metadataOffset: number, nowMs: number): void {
    const controlledShutdownOffset = this.#byId.get(brokerId)?.controlledShutdownOffset;
    this.#byId.set(brokerId, { lastContactMs: nowMs, metadataOffset, controlledShutdownOffset });
  }

  /**
   * Sets the offset if there is none yet. undefined clears it, when the broker is fenced or no longer wants to stop.
   */
  setControlledShutdownOffset(brokerId: number, offset: number | undefined): void {
    const heartbeat = this.#byId.get(brokerId);
    if (heartbeat === undefined) return;
    const controlledShutdownOffset =
      offset === undefined ? undefined : (heartbeat.controlledShutdownOffset ?? offset);
    this.#byId.set(brokerId, { ...heartbeat, controlledShutdownOffset });
  }

  remove(brokerId: number): void {
    this.#byId.delete(brokerId);
  }

  hasValidSession(brokerId: number, sessionTimeoutMs: number, nowMs: number): boolean {
    const heartbeat = this.#byId.get(brokerId);
    return heartbeat !== undefined && nowMs < heartbeat.lastContactMs + sessionTimeoutMs;
  }

  clear(): void {
    this.#byId.clear();
  }
}
