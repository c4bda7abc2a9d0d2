import type { SocketAddress } from '../../base/network.ts';
import { decodeResponse, encodeResponse, type OutgoingHeader } from '../protocol/frames.ts';
import { produceResponse } from '../protocol/schemas/00-produce.ts';
import { fetchResponse } from '../protocol/schemas/01-fetch.ts';
import { metadataResponse } from '../protocol/schemas/03-metadata.ts';
import { findCoordinatorResponse } from '../protocol/schemas/10-find-coordinator.ts';
import { describeClusterResponse } from '../protocol/schemas/60-describe-cluster.ts';
import { shareFetchResponse } from '../protocol/schemas/78-share-fetch.ts';
import { shareAcknowledgeResponse } from '../protocol/schemas/79-share-acknowledge.ts';

/** Returns the address under which clients reach a broker. */
export type Rename = (nodeId: number, advertised: SocketAddress) => SocketAddress;
/** Returns the new response with its size, or undefined if the response has no address. */
export type Rewrite = (
  frame: Uint8Array,
  header: OutgoingHeader,
  rename: Rename,
) => Uint8Array[] | undefined;

/** The responses from which all clients learn the brokers' addresses, by the API's name. */
export const addressRewrites: Readonly<Record<string, Rewrite>> = {
  Metadata(frame, header, rename) {
    const message = decodeResponse(metadataResponse, header.apiVersion, frame);
    const brokers = message.brokers.map((each) => renamed(each, rename));
    return encodeResponse(metadataResponse, header, { ...message, brokers });
  },
  DescribeCluster(frame, header, rename) {
    const message = decodeResponse(describeClusterResponse, header.apiVersion, frame);
    const brokers = message.brokers.map((each) => ({ ...each, ...rename(each.brokerId, each) }));
    return encodeResponse(describeClusterResponse, header, { ...message, brokers });
  },
  FindCoordinator(frame, header, rename) {
    const message = decodeResponse(findCoordinatorResponse, header.apiVersion, frame);
    const coordinators = message.coordinators.map((each) => renamed(each, rename));
    return encodeResponse(findCoordinatorResponse, header, {
      ...renamed(message, rename),
      coordinators,
    });
  },
};

/** The responses that name a partition's new leader (KIP-951). Java's clients and librdkafka connect to it at once. */
export const leaderHintRewrites: Readonly<Record<string, Rewrite>> = {
  Produce(frame, header, rename) {
    const message = decodeResponse(produceResponse, header.apiVersion, frame);
    if (message.nodeEndpoints.length === 0) return undefined;
    const nodeEndpoints = message.nodeEndpoints.map((each) => renamed(each, rename));
    return encodeResponse(produceResponse, header, { ...message, nodeEndpoints });
  },
  Fetch(frame, header, rename) {
    const message = decodeResponse(fetchResponse, header.apiVersion, frame);
    if (message.nodeEndpoints.length === 0) return undefined;
    const nodeEndpoints = message.nodeEndpoints.map((each) => renamed(each, rename));
    return encodeResponse(fetchResponse, header, { ...message, nodeEndpoints });
  },
  ShareFetch(frame, header, rename) {
    const message = decodeResponse(shareFetchResponse, header.apiVersion, frame);
    if (message.nodeEndpoints.length === 0) return undefined;
    const nodeEndpoints = message.nodeEndpoints.map((each) => renamed(each, rename));
    return encodeResponse(shareFetchResponse, header, { ...message, nodeEndpoints });
  },
  ShareAcknowledge(frame, header, rename) {
    const message = decodeResponse(shareAcknowledgeResponse, header.apiVersion, frame);
    if (message.nodeEndpoints.length === 0) return undefined;
    const nodeEndpoints = message.nodeEndpoints.map((each) => renamed(each, rename));
    return encodeResponse(shareAcknowledgeResponse, header, { ...message, nodeEndpoints });
  },
};

function renamed<T extends SocketAddress & { readonly nodeId: number }>(
  node: T,
  rename: Rename,
): T {
  const isAbsent = node.host === '' && node.port <= 0;
  return isAbsent ? node : { ...node, ...rename(node.nodeId, node) };
}
