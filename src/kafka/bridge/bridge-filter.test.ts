import { expect, test } from 'vitest';
import { apis } from '../protocol/api.ts';
import { joinChunks } from '../protocol/byte-writer.ts';
import { encodeRequest, encodeResponse } from '../protocol/frames.ts';
import { metadataRequest, metadataResponse } from '../protocol/schemas/03-metadata.ts';
import {
  findCoordinatorRequest,
  findCoordinatorResponse,
} from '../protocol/schemas/10-find-coordinator.ts';
import { heartbeatResponse } from '../protocol/schemas/12-heartbeat.ts';
import {
  describeClusterRequest,
  describeClusterResponse,
} from '../protocol/schemas/60-describe-cluster.ts';
import { BridgeFilter, RefusedRequestError } from './bridge-filter.ts';

const newFilter = () => new BridgeFilter((nodeId) => ({ host: 'classroom', port: 9092 + nodeId }));
const header = (correlationId: number, apiVersion: number) => ({
  correlationId,
  apiVersion,
  clientId: '',
});

test.each([1, 7, 1_000])(
  'addresses are replaced in responses that arrive in chunks of %i bytes',
  (size) => {
    const filter = newFilter();
    const requests = joinChunks([
      ...encodeRequest(metadataRequest, header(1, 12), {}),
      ...encodeRequest(findCoordinatorRequest, header(3, 2), {}),
      ...encodeRequest(findCoordinatorRequest, header(4, 4), {}),
      ...encodeRequest(describeClusterRequest, header(5, 0), {}),
    ]);
    expect(joinChunks(filter.fromLearner(requests))).toEqual(requests);
    const responses = (host: string, port: number) =>
      joinChunks([
        ...encodeResponse(metadataResponse, header(1, 12), {
          brokers: [{ nodeId: 2, host, port }],
        }),
        ...encodeResponse(heartbeatResponse, header(2, 4), { errorCode: 27 }),
        ...encodeResponse(findCoordinatorResponse, header(3, 2), { nodeId: 2, host, port }),
        ...encodeResponse(findCoordinatorResponse, header(4, 4), {
          coordinators: [{ nodeId: 2, host, port }],
        }),
        ...encodeResponse(describeClusterResponse, header(5, 0), {
          brokers: [{ brokerId: 2, host, port }],
        }),
      ]);
    const sent = responses('kafka2.example.org', 19_092);
    const received: Uint8Array[] = [];
    for (let at = 0; at < sent.length; at += size)
      received.push(...filter.fromBroker(sent.subarray(at, at + size)));
    expect(joinChunks(received)).toEqual(responses('classroom', 9094));
  },
);

test('learners cannot log in as another user, change rights or act as a broker', () => {
  const forbidden =
    /Sasl|Scram|Token|(Create|Delete)Acls|Alter(Client|Partition|Replica)|Elect|Broker|Controll|Vote|Envelope|Markers|Update/;
  const refused = apis.filter(({ name }) => forbidden.test(name));
  expect(refused.length).toBeGreaterThan(20);
  for (const { name, request, versions } of refused) {
    const bytes = joinChunks(encodeRequest(request, header(1, versions[0]), {}));
    expect(() => newFilter().fromLearner(bytes), name).toThrow(RefusedRequestError);
  }
});

test('a large frame, an unknown API and a flood of requests are refused', () => {
  expect(() => newFilter().fromLearner(new Uint8Array([0, 32, 0, 1]))).toThrow('larger than');
  expect(() => newFilter().fromLearner(new Uint8Array([0, 0, 0, 4, 9, 9, 0, 0]))).toThrow(
    'unknown API',
  );
  const flood = Array.from({ length: 101 }, (_, n) =>
    encodeRequest(metadataRequest, header(n, 12), {}),
  );
  expect(() => newFilter().fromLearner(joinChunks(flood.flat()))).toThrow('too many requests');
});
