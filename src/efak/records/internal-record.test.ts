import { expect, test } from 'vitest';
import {
  encodeGroupRecord,
  groupMetadataRecord,
} from '../../kafka/coordinator/group/group-record.ts';
import { decodeInternal } from './internal-record.ts';

/** Bytes as Node's sockets return them: a Buffer has its own JSON. */
class NodeBytes extends Uint8Array {
  toJSON(): object {
    return { type: 'Buffer' };
  }
}

test('the bytes in a group record are Base64 on every host', () => {
  const member = {
    ...{ memberId: 'm', groupInstanceId: null, clientId: 'c', clientHost: '/h' },
    ...{ rebalanceTimeout: 1, sessionTimeout: 1 },
    ...{ subscription: Uint8Array.of(0, 1, 2), assignment: new Uint8Array() },
  };
  const group = {
    ...{ protocolType: 'consumer', generation: 1, protocol: 'range', leader: 'm' },
    ...{ currentStateTimestamp: 1, members: [member] },
  };
  const { key, value } = encodeGroupRecord(groupMetadataRecord('billing', group));
  const record = { offset: 0, timestamp: 0, headers: [], key, value: NodeBytes.from(value ?? []) };
  const decoded = decodeInternal('__consumer_offsets', record);
  expect(JSON.parse(decoded?.value ?? '')).toMatchObject({
    members: [{ memberId: 'm', subscription: 'AAEC', assignment: '' }],
  });
});
