import type { Clock } from '../../../base/clock.ts';
import type { Disposable } from '../../../base/disposable.ts';
import type { Logger, LogLevel } from '../../../base/logger.ts';
import { nextPeriodMs, type Scheduler, sleep } from '../../../base/scheduler.ts';
import { type Controller, ControllerError } from '../../controller/controller.ts';
import { isDirectoryAssignmentSupported } from '../../controller/features/metadata-version.ts';
import { metadataVersionOf } from '../../controller/image/metadata-image.ts';
import { errorNameOf } from '../../protocol/error-codes.ts';
import type { BrokerRegistrationRequest } from '../../protocol/schemas/62-broker-registration.ts';
import type { BrokerHeartbeatResponse } from '../../protocol/schemas/63-broker-heartbeat.ts';
import { StartupError } from '../network/startup-error.ts';

export interface BrokerLifecycleOptions {
  readonly brokerId: number;
  readonly controller: Controller;
  readonly clock: Clock;
  readonly scheduler: Scheduler;
  readonly logger: Logger;
  /** `broker.heartbeat.interval.ms` */
  readonly heartbeatIntervalMs: number;
  /** `initial.broker.registration.timeout.ms`: the broker stops if it cannot register within this time. */
  readonly registrationTimeoutMs: number;
  /** Returns the ids of log directories that have failed. */
  readonly offlineLogDirs?: () => readonly string[];
  /**
   * How long a stopping broker waits for the controller to approve its shutdown. With 0 it does not ask, and its
   * partitions have no leader until the controller notices.
   */
  readonly shutdownTimeoutMs: number;
}

const retryMsMin = 100;
/** How long a stopping broker waits for an active controller. Longer than an election with default timeouts. */
const aloneMsMax = 2_000;

/** Registers the broker, sends heartbeats and handles controlled shutdown (Kafka's `BrokerLifecycleManager`). */
export class BrokerLifecycle implements Disposable {
  readonly #options: BrokerLifecycleOptions;
  /** Aborted by `stop` and `dispose`. Ends registration and regular heartbeats. */
  readonly #ending = new AbortController();
  /** Aborted when `stop` must no longer wait for the controller. */
  readonly #gone = new AbortController();
  readonly #brokerId: number;
  #brokerEpoch = -1;
  #timer: Disposable | undefined;
  #hasRun = false;

  constructor(options: BrokerLifecycleOptions) {
    this.#options = options;
    this.#brokerId = options.brokerId;
  }

  /** -1 before registration. */
  get brokerEpoch(): number {
    return this.#brokerEpoch;
  }

  /**
   * Waits until this node has caught up with the metadata. Rejects with StartupError after `registrationTimeoutMs`,
   * because Kafka registers at the same time.
   */
  async await(caughtUp: Promise<void>): Promise<void> {
    const { scheduler, registrationTimeoutMs } = this.#options;
    let timer: Disposable | undefined;
    const timeout = new Promise<boolean>((resolve) => {
      timer = scheduler.after(registrationTimeoutMs, () => resolve(true));
    });
    const isLate = await Promise.race([caughtUp.then(() => false), timeout]).finally(() =>
      timer?.dispose(),
    );
    if (isLate && !this.#isEnding) throw this.#giveUp();
  }

  /**
   * Registers the broker and waits until the controller unfences it, or until `stop`. Rejects with StartupError.
   */
  async start(registration: BrokerRegistrationRequest): Promise<void> {
    this.#log(
      `Incarnation ${registration.incarnationId} of broker ${registration.brokerId} in cluster ${registration.clusterId} is now STARTING.`,
    );
    await this.register(registration);
    this.#log('The broker has caught up. Transitioning from STARTING to RECOVERY.');
    await this.#unfence();
    if (this.#isEnding) return;
    this.#log('The broker has been unfenced. Transitioning from RECOVERY to RUNNING.');
    this.#schedule(registration);
  }

  /**
   * Asks the controller to approve the shutdown. The controller first moves leadership to other brokers. Resolves
   * early on `dispose`. Rejects with FileError if this node is the controller and its log fails.
   */
  async stop(): Promise<void> {
    if (this.#isEnding) return;
    this.#endHeartbeats();
    if (!this.#hasRun || this.#options.shutdownTimeoutMs === 0) return;
    this.#log('Beginning controlled shutdown.');
    const { signal } = this.#gone;
    const isReleased = await Promise.race([
      this.#untilReleased(signal),
      this.#untilTimeout(signal),
    ]);
    this.#gone.abort();
    this.#log(
      isReleased
        ? 'The controller has asked us to exit controlled shutdown.'
        : 'The controller did not respond. Shutting down without its approval.',
    );
  }

  dispose(): void {
    this.#gone.abort();
    this.#endHeartbeats();
  }

  #endHeartbeats(): void {
    this.#ending.abort();
    this.#timer?.dispose();
  }

  /** Returns true when the controller approves the shutdown, or false after the signal aborts. */
  async #untilReleased(signal: AbortSignal): Promise<boolean> {
    const { scheduler } = this.#options;
    while (!signal.aborted) {
      const response = await this.#tryHeartbeat(true);
      if (response?.shouldShutDown) return true;
      await sleep(scheduler, retryMsMin, signal);
    }
    return false;
  }

  /** Returns false after `shutdownTimeoutMs`, or after 2 s without an active controller to approve the shutdown. */
  async #untilTimeout(signal: AbortSignal): Promise<boolean> {
    const { clock, scheduler, controller, shutdownTimeoutMs } = this.#options;
    let knownAtMs = clock.monotonicMs();
    const deadlineMs = knownAtMs + shutdownTimeoutMs;
    while (!signal.aborted && clock.monotonicMs() < Math.min(deadlineMs, knownAtMs + aloneMsMax)) {
      await sleep(scheduler, retryMsMin, signal);
      if (controller.activeControllerId !== undefined) knownAtMs = clock.monotonicMs();
    }
    return false;
  }

  get #isEnding(): boolean {
    return this.#ending.signal.aborted;
  }

  /** Repeats the registration until it succeeds, or until `stop`. Rejects with StartupError. */
  async register(registration: BrokerRegistrationRequest): Promise<void> {
    const { clock, scheduler, registrationTimeoutMs } = this.#options;
    const deadlineMs = clock.monotonicMs() + registrationTimeoutMs;
    for (let retryMs = retryMsMin; !this.#isEnding; retryMs = this.#longer(retryMs)) {
      const refusal = await this.#tryRegister(registration);
      if (refusal === undefined) return;
      this.#log(refusal);
      if (deadlineMs <= clock.monotonicMs()) {
        throw this.#giveUp();
      }
      await sleep(scheduler, retryMs, this.#ending.signal);
    }
  }

  #giveUp(): StartupError {
    const message = 'Shutting down because we were unable to register with the controller quorum.';
    this.#log(message, 'ERROR');
    return new StartupError(
      'Received a fatal error while waiting for the controller to acknowledge that we are caught up',
      undefined,
      new StartupError('', 'java.util.concurrent.CancellationException'),
    );
  }

  /** Doubles the pause, as in Kafka, but only up to the heartbeat interval. */
  #longer(retryMs: number): number {
    return Math.min(2 * retryMs, this.#options.heartbeatIntervalMs);
  }

  /** Returns the log message if the registration failed, or undefined if it succeeded. */
  async #tryRegister(registration: BrokerRegistrationRequest): Promise<string | undefined> {
    const { controller } = this.#options;
    const id = registration.brokerId;
    try {
      const { errorCode, brokerEpoch } = await controller.registerBroker(registration);
      if (errorCode !== 0) {
        return `Unable to register broker ${id} because the controller returned error ${errorNameOf(errorCode)}`;
      }
      this.#brokerEpoch = brokerEpoch;
      this.#log(`Successfully registered broker ${id} with broker epoch ${brokerEpoch}`);
      return undefined;
    } catch (error) {
      if (!(error instanceof ControllerError)) throw error;
      return 'Unable to register the broker because the RPC got timed out before it could be sent.';
    }
  }

  async #unfence(): Promise<void> {
    const { scheduler } = this.#options;
    while (!this.#isEnding) {
      const response = await this.#tryHeartbeat(false);
      if (response?.errorCode === 0) this.#hasRun = true;
      if (response?.errorCode === 0 && !response.isFenced) return;
      await sleep(scheduler, retryMsMin, this.#ending.signal);
    }
  }

  /** Returns undefined if there was no response. */
  async #tryHeartbeat(wantShutDown: boolean): Promise<BrokerHeartbeatResponse | undefined> {
    const { controller } = this.#options;
    try {
      const response = await controller.heartbeat({
        brokerId: this.#brokerId,
        brokerEpoch: this.#brokerEpoch,
        currentMetadataOffset: controller.image.provenance.offset,
        wantFence: false,
        wantShutDown,
        offlineLogDirs: [...(this.#options.offlineLogDirs?.() ?? [])],
      });
      if (response.errorCode !== 0) {
        this.#log(
          `Broker ${this.#brokerId} sent a heartbeat request but received error ${errorNameOf(response.errorCode)}.`,
        );
      }
      return response;
    } catch (error) {
      if (!(error instanceof ControllerError)) throw error;
      this.#log(`Unable to send a heartbeat: ${error.message}`);
      return undefined;
    }
  }

  #schedule(registration: BrokerRegistrationRequest): void {
    if (this.#isEnding) return;
    const { scheduler, heartbeatIntervalMs } = this.#options;
    this.#timer = scheduler.after(nextPeriodMs(scheduler, heartbeatIntervalMs), () => {
      const again = () => this.#schedule(registration);
      const beat = () => this.#tryHeartbeat(false);
      const sent = this.#mustRegisterAgain(registration)
        ? this.#tryRegister(registration).then(beat)
        : beat();
      sent.then(again, again);
    });
  }

  /**
   * Returns true after an upgrade to a `metadata.version` that stores log directories (KIP-858), because the controller
   * has dropped them from the first registration. Stays true if the response to the second one was lost.
   */
  #mustRegisterAgain({ incarnationId, logDirs }: BrokerRegistrationRequest): boolean {
    const { image } = this.#options.controller;
    const stored = image.brokers.get(this.#brokerId);
    if (stored?.incarnationId !== incarnationId || logDirs.length === 0) return false;
    if (stored.brokerEpoch !== this.#brokerEpoch) return this.#brokerEpoch < stored.brokerEpoch;
    return stored.logDirs.length === 0 && isDirectoryAssignmentSupported(metadataVersionOf(image));
  }

  #log(message: string, level: LogLevel = 'INFO'): void {
    const source = 'kafka.server.BrokerLifecycleManager';
    this.#options.logger.log(
      level,
      source,
      `[BrokerLifecycleManager id=${this.#brokerId}] ${message}`,
    );
  }
}
