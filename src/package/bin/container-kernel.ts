// The lab's kernel in a WebContainer. The page talks to it through this process's terminal.

import { serveContainerKernel } from '../../lab/container/container-place.ts';
import { readyText, TerminalLine } from '../../lab/runtime/web-container/terminal-line.ts';

const line = new TerminalLine('kernel', (text) => process.stdout.write(text));
serveContainerKernel(line.port, new URL('.', import.meta.url));
// Raw mode saves the echo.
process.stdin.setRawMode?.(true);
process.stdin.setEncoding('utf8').on('data', (text: string) => line.receive(text));
console.log(readyText);
