import type { WebContainer } from '@webcontainer/api';
import type { Port } from '../port.ts';
import { readyText, TerminalLine } from './terminal-line.ts';

export interface ContainerKernel {
  readonly port: Port;
  /** Rejects when the kernel's process ends or the container reports an error. */
  readonly failed: Promise<never>;
  close(): void;
}

/** Starts the kernel's process in a container whose files are mounted. Resolves when it reads its input. */
export async function startKernel(container: WebContainer): Promise<ContainerKernel> {
  const process = await container.spawn('node', ['kernel/container-kernel.cjs']);
  const input = process.input.getWriter();
  const line = new TerminalLine('page', (text) => void input.write(text));
  const failed = new Promise<never>((_, reject) => {
    container.on('error', ({ message }) => reject(new Error(message)));
    process.exit.then((code) => {
      const output = line.otherOutput.replace(readyText, '').trim();
      reject(new Error(`the kernel exited with code ${code}. ${output}`));
    }, reject);
  });
  const ready = new Promise<void>((resolve, reject) => {
    const write = (text: string) => {
      line.receive(text);
      if (line.otherOutput.includes(readyText)) resolve();
    };
    process.output.pipeTo(new WritableStream({ write })).catch(reject);
  });
  await Promise.race([ready, failed]);
  return { port: line.port, failed, close: () => line.close() };
}
