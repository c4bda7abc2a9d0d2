// The stand-in's page. `@webcontainer/api` loads it in a hidden frame and calls it by Comlink, as it calls StackBlitz's.
// The package has its own Comlink, whose messages differ from today's.
import { Comlink } from '../../../../node_modules/@webcontainer/api/dist/vendor/index.js';

const { expose, proxy } = Comlink;
const isBlocked = document.currentScript?.dataset.mode === 'early-error';

/** @returns {Promise<WebSocket>} */
function open(/** @type {string} */ path) {
  const socket = Object.assign(new WebSocket(`ws://${location.host}${path}`), {
    binaryType: 'arraybuffer',
  });
  return new Promise((resolve) => socket.addEventListener('open', () => resolve(socket)));
}

/** @returns {Promise<string>} */
function ask(/** @type {WebSocket} */ socket, /** @type {Uint8Array} */ request) {
  socket.send(request);
  return new Promise((resolve) =>
    socket.addEventListener('message', ({ data }) => resolve(data), { once: true }),
  );
}

async function build() {
  const id = crypto.randomUUID();
  const container = await open(`/container?id=${id}`);
  return proxy({
    fs: () => proxy({}),
    previewScript: () => undefined,
    runtimeInfo: () => ({}),
    on(/** @type {string} */ event, /** @type {(error: object) => void} */ listener) {
      if (isBlocked && event === 'error') listener({ message: 'Third-party cookies are blocked' });
      return proxy(() => undefined);
    },
    loadFiles: (/** @type {Uint8Array} */ tree) =>
      isBlocked ? new Promise(() => {}) : ask(container, tree),
    async run({ command, args }, _stdout, _stderr, output) {
      const words = JSON.stringify([command, ...args]);
      const terminal = await open(`/process?${new URLSearchParams({ id, words })}`);
      terminal.onmessage = ({ data }) => output(new Uint8Array(data));
      const onExit = new Promise((resolve) =>
        terminal.addEventListener('close', ({ reason }) => resolve(Number(reason))),
      );
      // No signal reaches a busy process, so the lab must not need `kill`.
      return proxy({
        onExit,
        write: (/** @type {string} */ text) => terminal.send(text),
        kill() {},
        resize() {},
      });
    },
    teardown: () => container.close(),
  });
}

const { port1, port2 } = new MessageChannel();
expose({ build }, port1);
parent.postMessage({ type: 'init' }, '*', [port2]);
