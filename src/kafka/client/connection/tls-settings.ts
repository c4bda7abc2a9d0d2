import type { TlsIdentity } from '../../../base/tls.ts';

/** Reads one setting by Kafka's name. */
export type ReadSetting = (name: string) => string | undefined;

/** Returns the key and the certificates of `ssl.*`, after `withSecurityFiles` has read the stores. */
export function readTlsIdentity(read: ReadSetting, refuse: (reason: string) => never): TlsIdentity {
  const blocks = (label: string, ...names: readonly string[]) => {
    const name = names.find((each) => read(each));
    if (name === undefined) return undefined;
    const setting = name.replace(/content$/, 'location');
    return pemBlocks(read(name) ?? '', label) || refuse(`${setting} has no ${label} in PEM format`);
  };
  const key = blocks('PRIVATE KEY', 'ssl.keystore.key', 'ssl.keystore.content');
  const chain = blocks('CERTIFICATE', 'ssl.keystore.certificate.chain', 'ssl.keystore.content');
  return {
    key,
    certificateChain: chain,
    keyPassword: read('ssl.key.password'),
    trusted: blocks('CERTIFICATE', 'ssl.truststore.content', 'ssl.truststore.certificates'),
  };
}

/**
 * Returns the blocks with this label in the layout that OpenSSL needs. Java accepts any white space,
 * and a value in a properties file has lost its line breaks.
 */
function pemBlocks(text: string, label: string): string {
  const block = new RegExp(`-{1,5}BEGIN\\s*([A-Z\\d ]*${label})-+(.*?)-{1,5}END`, 'gs');
  return Array.from(text.replace(/\\[rn]/g, '\n').matchAll(block), ([, name, body = '']) => {
    // The headers of OpenSSL's traditional encryption need their lines.
    const lines = body.includes('DEK-Info:')
      ? body
      : body.replace(/^\s*[\w-]+:.*$|\s/gm, '').replace(/.{64}/g, '$&\n');
    return `-----BEGIN ${name}-----\n${lines.trim()}\n-----END ${name}-----\n`;
  }).join('');
}
