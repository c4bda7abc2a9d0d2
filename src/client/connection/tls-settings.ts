import { type FileSystem, readFile } from '../../base/file-system.ts';
import type { TlsIdentity } from '../../base/tls.ts';

/** Reads one setting by Kafka's name. */
export type ReadSetting = (name: string) => string | undefined;

const stores = {
  keystore: { location: 'ssl.keystore.location', type: 'ssl.keystore.type' },
  truststore: { location: 'ssl.truststore.location', type: 'ssl.truststore.type' },
} as const;
const locations = Object.values(stores).map((store) => store.location);

/**
 * Reads the files of `ssl.keystore.location` and `ssl.truststore.location`, and adds their texts as `….content`, because
 * configurations are parsed without files. Rejects with FileError.
 */
export async function withStoreContents<T extends Readonly<Record<string, string>>>(
  files: FileSystem,
  properties: T,
  resolve: (path: string) => string = (path) => path,
): Promise<T> {
  const contents: Record<string, string> = {};
  for (const [name, path] of Object.entries(properties)) {
    // Listeners have their own settings: listener.name.<listener>.ssl.keystore.location.
    if (path === '' || !locations.some((each) => name.endsWith(each))) continue;
    const bytes = await readFile(files, resolve(path));
    contents[name.replace(/location$/, 'content')] = new TextDecoder().decode(bytes);
  }
  return { ...properties, ...contents };
}

/** Returns the key and the certificates of `ssl.*`. `refuse` gets the reason if they are in another format than PEM. */
export function readTlsIdentity(read: ReadSetting, refuse: (reason: string) => never): TlsIdentity {
  const keys = storeOf('keystore', read, refuse);
  const trusted = storeOf('truststore', read, refuse) ?? read('ssl.truststore.certificates');
  const key = /-----BEGIN [A-Z ]*PRIVATE KEY-----[\s\S]*?-----END [A-Z ]*PRIVATE KEY-----/;
  return {
    key: read('ssl.keystore.key') ?? key.exec(keys ?? '')?.[0],
    certificateChain: read('ssl.keystore.certificate.chain') ?? keys?.replace(key, '').trim(),
    keyPassword: read('ssl.key.password'),
    trusted,
  };
}

function storeOf(
  store: keyof typeof stores,
  read: ReadSetting,
  refuse: (reason: string) => never,
): string | undefined {
  const content = read(`ssl.${store}.content`);
  if (content === undefined) return undefined;
  const type = read(stores[store].type) ?? 'JKS';
  if (type.toUpperCase() === 'PEM') return content;
  return refuse(
    `ssl.${store}.type ${type} is not supported. Convert the file to PEM, for example with keytool -importkeystore -deststoretype PKCS12 and then openssl pkcs12, and set ssl.${store}.type=PEM`,
  );
}
