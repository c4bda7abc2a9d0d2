import { expect, test } from 'vitest';
import { VirtualClock } from '../../../base/host/virtual/virtual-clock.ts';
import { VirtualScheduler } from '../../../base/host/virtual/virtual-scheduler.ts';
import type { Controller } from '../../controller/controller.ts';
import type { BrokerRegistrationRequest } from '../../protocol/schemas/62-broker-registration.ts';
import { BrokerLifecycle } from './broker-lifecycle.ts';

test('a heartbeat without a response does not prolong the shutdown', async () => {
  const clock = new VirtualClock();
  const scheduler = new VirtualScheduler(clock);
  let isSilent = false;
  const controller = {
    activeControllerId: 2,
    image: { provenance: { offset: 0 } },
    registerBroker: () => Promise.resolve({ errorCode: 0, brokerEpoch: 1 }),
    heartbeat: () =>
      new Promise((resolve) => {
        if (!isSilent) resolve({ errorCode: 0, isFenced: false, shouldShutDown: false });
      }),
  } as unknown as Controller;
  const lifecycle = new BrokerLifecycle({
    ...{ brokerId: 1, controller, clock, scheduler, logger: { log() {} } },
    ...{ heartbeatIntervalMs: 2_000, registrationTimeoutMs: 60_000, shutdownTimeoutMs: 9_000 },
  });
  await lifecycle.start({ brokerId: 1 } as BrokerRegistrationRequest);
  let hasStopped = false;
  void lifecycle.stop().then(() => {
    hasStopped = true;
  });
  await scheduler.advance(8_000);
  expect(hasStopped).toBe(false);
  isSilent = true;
  await scheduler.advance(2_000);
  expect(hasStopped).toBe(true);
});
