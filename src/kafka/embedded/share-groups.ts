import type { Admin } from '../client/admin/admin.ts';
import { updateFeatures } from '../client/admin/feature-admin.ts';
import { apiVersionsCall } from '../client/connection/api-calls.ts';
import { BrokerError } from '../client/connection/client-errors.ts';
import { shareVersion } from '../controller/features/share-version.ts';
import { shareFetchRequest } from '../protocol/schemas/78-share-fetch.ts';

/** Resolves when every broker offers the APIs of share groups. Closes `admin`. */
export async function turnOnShareGroups(admin: Admin): Promise<void> {
  try {
    const update = { name: shareVersion.name, level: 1, upgradeType: 'upgrade' } as const;
    for (const failure of (await updateFeatures(admin, [update], false)).values()) throw failure;
    for (const { id } of await admin.brokers()) {
      await admin.retry('apiVersions', async () => {
        const client = { clientSoftwareName: 'brokerlab', clientSoftwareVersion: '3.8.0' };
        const { apiKeys } = await admin.client.sendTo(id, apiVersionsCall, client);
        if (!apiKeys.some(({ apiKey }) => apiKey === shareFetchRequest.apiKey))
          throw new BrokerError(
            'REQUEST_TIMED_OUT',
            `Broker ${id} has not turned share groups on.`,
          );
      });
    }
  } finally {
    admin.close();
  }
}
