import { sleep } from '../../../base/scheduler.ts';
import { threadPools } from '../../controller/configs/broker-config-validation.ts';
import { configOverrides, configResourceTypes } from '../../controller/image/metadata-image.ts';
import type { NodeRequestContext } from '../network/request-context.ts';

interface ResourceName {
  readonly resourceType: number;
  readonly resourceName: string;
}

interface AlterRequest {
  readonly resources: readonly (ResourceName & {
    readonly configs: readonly { readonly name: string; readonly value: string | null }[];
  })[];
  readonly validateOnly: boolean;
}

const waitMsMax = 2_000;

/**
 * Waits until this broker's metadata has the thread counts that the controller has accepted, because it checks the next
 * change against them. Kafka responds earlier, but its tools take longer to start than the metadata takes to arrive.
 */
export async function awaitResize(
  { node: { controller, scheduler }, isForwarded }: NodeRequestContext,
  { resources, validateOnly }: AlterRequest,
  responses: readonly (ResourceName & { readonly errorCode: number })[],
): Promise<void> {
  const isAccepted = ({ resourceType, resourceName }: ResourceName): boolean =>
    responses.some(
      (each) =>
        each.resourceType === resourceType &&
        each.resourceName === resourceName &&
        each.errorCode === 0,
    );
  const changed = resources.filter(
    (each) => each.resourceType === configResourceTypes.BROKER && isAccepted(each),
  );
  const hasArrived = (): boolean =>
    changed.every(({ resourceType, resourceName, configs }) => {
      const known = configOverrides(controller.image, resourceType, resourceName);
      return configs.every(
        ({ name, value }) => !threadPools.has(name) || (known.get(name) ?? null) === value,
      );
    });
  if (validateOnly || isForwarded || hasArrived()) return;
  const arrival = new AbortController();
  const listener = controller.onImage(() => hasArrived() && arrival.abort());
  await sleep(scheduler, waitMsMax, arrival.signal);
  listener.dispose();
}
