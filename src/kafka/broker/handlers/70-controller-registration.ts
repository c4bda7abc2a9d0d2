import {
  controllerRegistrationRequest,
  controllerRegistrationResponse,
} from '../../protocol/schemas/70-controller-registration.ts';
import { route } from '../network/route.ts';

/**
 * ControllerRegistration (70), v0
 *
 * Registers a controller with the active controller (KIP-919).
 */
export const controllerRegistrationRoute = route({
  request: controllerRegistrationRequest,
  response: controllerRegistrationResponse,
  handle: ({ node }, request) => node.controller.registerController(request),
});
