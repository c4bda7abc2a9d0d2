import type { Disposable } from '../../../base/disposable.ts';
import type { Logger } from '../../../base/logger.ts';
import { type Scheduler, sleep } from '../../../base/scheduler.ts';
import { type Controller, ControllerError } from '../../controller/controller.ts';
import { type MetadataImage, metadataVersionOf } from '../../controller/image/metadata-image.ts';
import { errorNameOf } from '../../protocol/error-codes.ts';
import type { ControllerRegistrationRequest } from '../../protocol/schemas/70-controller-registration.ts';

export interface ControllerRegistrationPorts {
  /** The active controller, on this node or another one. */
  readonly controller: Controller;
  readonly scheduler: Scheduler;
  readonly logger: Logger;
}

/** The level of `metadata.version` 3.7-IV0, the first with RegisterControllerRecord (KIP-919). */
const registrationLevel = 15;
const retryMsMin = 100;
const retryMsMax = 60_000;

/** Registers this controller's process with the active controller (Kafka's `ControllerRegistrationManager`). */
export class ControllerRegistration implements Disposable {
  readonly #ports: ControllerRegistrationPorts;
  readonly #request: ControllerRegistrationRequest;
  readonly #listening: Disposable;
  readonly #ending = new AbortController();
  #isSending = false;
  /** How often another process with the same id has replaced this registration. */
  #displacements = 0;
  #isRegistered = false;

  constructor(ports: ControllerRegistrationPorts, request: ControllerRegistrationRequest) {
    this.#ports = ports;
    this.#request = request;
    this.#listening = ports.controller.onImage((image) => {
      const { controllerId, incarnationId } = this.#request;
      const registered = image.controllers.get(controllerId)?.incarnationId;
      if (registered === incarnationId) this.#isRegistered = true;
      if (this.#isNeeded(image)) this.#send(registered);
    });
  }

  dispose(): void {
    this.#ending.abort();
    this.#listening.dispose();
  }

  #isNeeded(image: MetadataImage): boolean {
    const { controllerId, incarnationId } = this.#request;
    if (image.features.size === 0 || metadataVersionOf(image) < registrationLevel) return false;
    return image.controllers.get(controllerId)?.incarnationId !== incarnationId;
  }

  #send(registered: string | undefined): void {
    if (this.#isSending) return;
    this.#isSending = true;
    this.#afterDisplacement(registered)
      .then(() => this.#untilRegistered())
      .then(
        () => {
          this.#isSending = false;
        },
        (error: unknown) => {
          this.#isSending = false;
          this.#log('ERROR', 'The registration failed', error);
        },
      );
  }

  /**
   * Waits longer after each replaced registration. Otherwise two processes with the same id replace each other in a
   * loop.
   */
  async #afterDisplacement(registered: string | undefined): Promise<void> {
    if (!this.#isRegistered) return;
    this.#isRegistered = false;
    const waitMs = Math.min(retryMsMin * 2 ** this.#displacements, retryMsMax);
    this.#displacements += 1;
    this.#log(
      'ERROR',
      `Incarnation ${registered} has registered with the id of this controller. Does another node have the same node.id?`,
    );
    await sleep(this.#ports.scheduler, waitMs, this.#ending.signal);
  }

  async #untilRegistered(): Promise<void> {
    const { controller, scheduler } = this.#ports;
    for (let retryMs = retryMsMin; !this.#ending.signal.aborted; retryMs *= 2) {
      const problem = await this.#problem();
      if (problem === undefined) {
        this.#log('INFO', 'RPC to register this controller succeeded.');
        return;
      }
      this.#log('ERROR', problem);
      await sleep(scheduler, Math.min(retryMs, retryMsMax), this.#ending.signal);
      if (!this.#isNeeded(controller.image)) return;
    }
  }

  async #problem(): Promise<string | undefined> {
    try {
      const { errorCode } = await this.#ports.controller.registerController(this.#request);
      if (errorCode === 0) return undefined;
      return `The controller returned ${errorNameOf(errorCode)} to the registration request.`;
    } catch (error) {
      if (!(error instanceof ControllerError)) throw error;
      return 'RegistrationResponseHandler: channel manager timed out before sending the request.';
    }
  }

  #log(level: 'INFO' | 'ERROR', message: string, error?: unknown): void {
    const { controllerId, incarnationId } = this.#request;
    this.#ports.logger.log(
      level,
      'kafka.server.ControllerRegistrationManager',
      `[ControllerRegistrationManager id=${controllerId} incarnation=${incarnationId}] ${message}`,
      error,
    );
  }
}
