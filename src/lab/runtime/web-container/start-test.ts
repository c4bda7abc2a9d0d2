import type { Sandbox } from '../provider.ts';

const program = `
const server = require('net').createServer((socket) => socket.on('data', (text) => /^GET /.test(text) || process.exit(0)));
server.listen(0, () => {
  const command = 'kafka-storage.sh random-uuid | nc 127.0.0.1 ' + server.address().port;
  require('child_process').exec(command, (error, output, errors) => {
    if (errors) throw new Error(errors);
  });
});`;

/**
 * Loads a Kafka tool, and sends its output from one thread to another. Rejects with the error of a container that cannot,
 * so that the lab falls back before the learner has started to work.
 */
export async function runStartTest(sandbox: Sandbox): Promise<void> {
  const [machine = ''] = sandbox.machines;
  // In a project of the learner, `node` may be the container's own.
  const test = await sandbox.spawn(machine, ['node', '-e', program], { cwd: '/' });
  if ((await test.exit) !== 0) throw new Error(await new Response(test.errors).text());
}
