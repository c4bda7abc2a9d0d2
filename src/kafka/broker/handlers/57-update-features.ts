import {
  updateFeaturesRequest,
  updateFeaturesResponse,
} from '../../protocol/schemas/57-update-features.ts';
import { route } from '../network/route.ts';

/**
 * UpdateFeatures (57), v0-1
 *
 * Finalizes the levels of features such as metadata.version, through the active controller (KIP-584).
 */
export const updateFeaturesRoute = route({
  request: updateFeaturesRequest,
  response: updateFeaturesResponse,
  handle: (context, request) => context.node.controller.updateFeatures(request, context),
});
