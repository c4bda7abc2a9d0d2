import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { ClassConnection } from './class-connection.ts';

const sockets: FakeSocket[] = [];

class FakeSocket {
  static readonly OPEN = 1;
  readyState = 0;
  readonly sent: string[] = [];
  onopen?: () => void;
  onmessage?: (event: { readonly data: string }) => void;
  onclose?: (event: { readonly reason: string }) => void;
  constructor() {
    sockets.push(this);
  }
  send(text: string): void {
    this.sent.push(text);
  }
  close(): void {}
}

beforeEach(() => {
  sockets.length = 0;
  vi.useFakeTimers();
  vi.stubGlobal('WebSocket', FakeSocket).stubGlobal('location', { origin: 'http://class.test' });
});
afterEach(() => void vi.useRealTimers().unstubAllGlobals());

test('a connection that never opened differs from a lost one', () => {
  const onLost = vi.fn();
  new ClassConnection({ entry: () => undefined, onMessage() {}, onLost });
  sockets[0]?.onclose?.({ reason: '' });
  vi.runOnlyPendingTimers();
  sockets[1]?.onopen?.();
  sockets[1]?.onclose?.({ reason: '' });
  expect(onLost.mock.calls).toEqual([[false], [true]]);
});

test('a tab that another tab has displaced reconnects only when the learner uses it', () => {
  const page = new EventTarget();
  vi.stubGlobal('addEventListener', page.addEventListener.bind(page));
  const onPaused = vi.fn();
  new ClassConnection({ entry: () => undefined, onMessage() {}, onLost() {}, onPaused });
  sockets[0]?.onclose?.({ reason: 'too many tabs' });
  vi.runOnlyPendingTimers();
  expect(sockets).toHaveLength(1);
  expect(onPaused).toHaveBeenCalledOnce();
  for (const type of ['focus', 'pointerdown']) page.dispatchEvent(new Event(type));
  expect(sockets).toHaveLength(2);
});

test('a page on https does not switch to a server on http', () => {
  vi.stubGlobal('location', { origin: 'https://class.test' });
  const onServers = vi.fn();
  new ClassConnection({ entry: () => undefined, onMessage() {}, onLost() {}, onServers });
  const servers = ['http://a.test', 'https://b.test', 'https://class.test'];
  sockets[0]?.onmessage?.({ data: JSON.stringify({ type: 'servers', servers }) });
  expect(onServers.mock.calls).toEqual([[['https://b.test']]]);
});

test('a connection that gets no response to its handshake is tried again', () => {
  new ClassConnection({ entry: () => undefined, onMessage() {}, onLost() {} });
  vi.advanceTimersByTime(9_000);
  expect(sockets).toHaveLength(2);
});

test('a quiet connection stays while the server responds to pings, and is replaced when it sleeps', () => {
  const onLost = vi.fn();
  new ClassConnection({ entry: () => undefined, onMessage() {}, onLost });
  const socket = Object.assign(sockets[0]!, { readyState: 1 });
  for (let seconds = 0; seconds < 120; seconds += 1) {
    vi.advanceTimersByTime(1_000);
    if (socket.sent.pop() === '{"type":"ping"}') socket.onmessage?.({ data: '{"type":"pong"}' });
  }
  expect(onLost).not.toHaveBeenCalled();
  vi.advanceTimersByTime(25_000);
  expect(onLost).toHaveBeenCalled();
  expect(sockets.length).toBeGreaterThan(1);
});
