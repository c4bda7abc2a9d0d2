import type { KeyObject, X509Certificate } from 'node:crypto';
import { KeyStoreError, type KeyStoreFile } from '../../../tls.ts';
import { readJks } from './jks.ts';
import { readPkcs12 } from './pkcs12.ts';
import type { StoreContents } from './store-contents.ts';

const jksMagic = 0xfeed_feed;

/** Converts a store to PEM. As in Java, the content decides between JKS and PKCS12. Throws KeyStoreError. */
export function storeToPem(store: KeyStoreFile): string {
  const contents = read(store);
  if (store.use === 'truststore') return contents.trusted.join('');
  const key = keyOf(contents, store.keyPassword ?? store.password ?? '');
  // Java accepts a key store without a key. The client then shows no certificate.
  if (key === undefined) return '';
  return key.export({ format: 'pem', type: 'pkcs8' }) + chainOf(key, contents).join('');
}

function read({ bytes, password }: KeyStoreFile): StoreContents {
  const file = Buffer.from(bytes);
  try {
    return (file.readUInt32BE() === jksMagic ? readJks : readPkcs12)(file, password);
  } catch (cause) {
    if (cause instanceof KeyStoreError) throw cause;
    throw new KeyStoreError('Invalid keystore format: expected JKS, PKCS12 or PEM', { cause });
  }
}

function keyOf({ openKey }: StoreContents, password: string): KeyObject | undefined {
  try {
    return openKey?.(password);
  } catch (cause) {
    throw new KeyStoreError('Cannot recover key. Check ssl.key.password', { cause });
  }
}

/** Returns the key's certificate, followed by those of its issuers. */
function chainOf(key: KeyObject, { certificates }: StoreContents): readonly X509Certificate[] {
  const own = certificates.find((each) => each.checkPrivateKey(key));
  if (own === undefined) throw new KeyStoreError('the private key has no certificate');
  const chain = new Set([own]);
  for (const issued of chain) {
    const issuer = certificates.find((each) => issued.checkIssued(each));
    if (issuer !== undefined && issued.subject !== issued.issuer) chain.add(issuer);
  }
  return [...chain];
}
