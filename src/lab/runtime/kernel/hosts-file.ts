import type { VirtualFiles } from './virtual-files.ts';

const path = '/etc/hosts';
const bytesMax = 65_536;

/** Returns the addresses that a machine's `/etc/hosts` lists for a name, in their order. */
export function lookUpHost(files: VirtualFiles, host: string): readonly string[] {
  if (files.stat(path)?.kind !== 'file') return [];
  const node = files.open(path);
  const text = new TextDecoder().decode(node.body.peek(bytesMax));
  files.close(node);
  return text.split('\n').flatMap((line) => {
    const [address = '', ...names] = line.replace(/#.*/s, '').trim().toLowerCase().split(/\s+/);
    return names.includes(host.toLowerCase()) ? address : [];
  });
}
