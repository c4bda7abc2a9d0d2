import { once } from 'node:events';
import type { Socket } from 'node:net';
import { createWebSocketStream, WebSocket } from 'ws';
import { NodeConnection } from '../../base/host/nodejs/node-connection.ts';
import { type Network, NetworkError } from '../../base/network.ts';
import { clusterHost } from '../cluster/cluster-address.ts';

/** Returns a network that reaches a class's cluster as a lab does: by WebSocket, with the learner's token first. */
export function tunnelNetwork(origin: string, token: string): Network {
  return {
    async connect({ host, port }) {
      if (host !== clusterHost) throw new NetworkError('ENOTFOUND', `a lab cannot reach ${host}`);
      const socket = new WebSocket(`${origin.replace('http', 'ws')}/classroom/kafka/${port}`, {
        origin,
      });
      await once(socket, 'open').catch((cause: unknown) => {
        throw new NetworkError('ECONNREFUSED', `${origin} is down`, { cause });
      });
      socket.send(token);
      return new NodeConnection(createWebSocketStream(socket) as Socket);
    },
    listen() {
      throw new TypeError('a learner only connects');
    },
  };
}
