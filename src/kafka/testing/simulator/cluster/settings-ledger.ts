import { randomBelow } from '../../../../base/random.ts';
import { sleep } from '../../../../base/scheduler.ts';
import { AclAdmin } from '../../../client/admin/acl-admin.ts';
import { Admin } from '../../../client/admin/admin.ts';
import { ConfigAdmin } from '../../../client/admin/config-admin.ts';
import { ClientError } from '../../../client/connection/client-errors.ts';
import {
  brokerConfigOverrides,
  type MetadataImage,
} from '../../../controller/image/metadata-image.ts';
import type { ClusterWorld } from './cluster-world.ts';

/** Allows alice to read one topic. */
const reading = {
  resourceType: 2,
  patternType: 3,
  principal: 'User:alice',
  host: '*',
  operation: 3,
  permissionType: 3,
};

/**
 * Adds settings and ACLs, each with a name of its own, and deletes some of the ACLs. Theorem `SettingsNeverLost`:
 * at the end, every broker has each change that was acknowledged.
 */
export class SettingsLedger {
  readonly #world: ClusterWorld;
  readonly #admin: Admin;
  /** Name → whether it must exist. */
  readonly #acknowledged = new Map<string, boolean>();
  #isOn = true;

  constructor(world: ClusterWorld) {
    this.#world = world;
    const properties = { 'bootstrap.servers': world.bootstrap, 'request.timeout.ms': '5000' };
    this.#admin = Admin.create(world.client('security-admin'), properties);
  }

  get count(): number {
    return this.#acknowledged.size;
  }

  async run(): Promise<void> {
    const { scheduler, random, theorems } = this.#world;
    for (let n = 0; this.#isOn; n++) {
      await this.#change(n).catch((error: unknown) => {
        if (!(error instanceof ClientError)) theorems.fault.hasFailed('the administrator', error);
      });
      await sleep(scheduler, randomBelow(random, 1500));
    }
    this.#admin.close();
  }

  stop(): void {
    this.#isOn = false;
  }

  check(who: string, image: MetadataImage): void {
    const acls = Array.from(image.acls.values(), ({ resourceName }) => resourceName);
    const names = new Set([...acls, ...brokerConfigOverrides(image, '').keys()]);
    for (const [name, exists] of this.#acknowledged) {
      if (names.has(name) === exists) continue;
      const expected = `${who} ${exists ? 'has' : 'does not have'} ${name}`;
      this.#world.report({
        theorem: 'SettingsNeverLost',
        expected,
        found: exists ? 'it is gone' : 'it is back',
      });
    }
  }

  async #change(n: number): Promise<void> {
    const [name, resourceName] = [`setting.${n}`, `acl-${n}`];
    if (n % 4 === 0) {
      await new ConfigAdmin(this.#admin).alter({ type: 'broker', name: '' }, [
        { name, value: 'on' },
      ]);
      this.#acknowledged.set(name, true);
    }
    const acls = new AclAdmin(this.#admin);
    await acls.create([{ ...reading, resourceName }]);
    this.#acknowledged.set(resourceName, true);
    // An older ACL, so that no retry of its creation is still on its way.
    const older = `acl-${n - 30}`;
    if (n % 3 !== 0 || !this.#acknowledged.delete(older)) return;
    await acls.delete([{ ...reading, resourceName: older }]);
    this.#acknowledged.set(older, false);
  }
}
