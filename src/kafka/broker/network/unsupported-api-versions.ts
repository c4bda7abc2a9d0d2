import type { ApiSpec } from '../../protocol/api.ts';
import { errorCodeOf } from '../../protocol/error-codes.ts';
import { encodeResponse } from '../../protocol/frames.ts';
import { apiVersionsRequest, apiVersionsResponse } from '../../protocol/schemas/18-api-versions.ts';

/**
 * Encodes the response to an ApiVersions request whose version is too new (KIP-511). It has version 0, which
 * every client can read. The client then repeats the request with a version that the broker supports.
 */
export function unsupportedApiVersions(
  apis: readonly ApiSpec[],
  correlationId: number,
): readonly Uint8Array[] {
  const own = apis.filter(({ key }) => key === apiVersionsRequest.apiKey);
  return encodeResponse(
    apiVersionsResponse,
    { apiVersion: 0, correlationId },
    {
      errorCode: errorCodeOf('UNSUPPORTED_VERSION'),
      apiKeys: own.map(({ key, versions: [minVersion, maxVersion] }) => ({
        apiKey: key,
        minVersion,
        maxVersion,
      })),
    },
  );
}
