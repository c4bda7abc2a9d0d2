import { createPrivateKey, X509Certificate } from 'node:crypto';
import EncryptedPrivateKeyInfo from 'jks-js/lib/encryption/EncryptedPrivateKeyInfo.js';
import KeyProtector from 'jks-js/lib/encryption/KeyProtector.js';
import JavaKeyStoreParser from 'jks-js/lib/keystore/JavaKeyStoreParser.js';
import { KeyStoreError } from '../../../tls.ts';
import { type StoreContents, wrongPassword } from './store-contents.ts';

/** Reads a JKS file. As in Java, its checksum is verified only if there is a password. */
export function readJks(bytes: Buffer, password: string | undefined): StoreContents {
  const entries = new JavaKeyStoreParser(bytes, undefined).parse();
  try {
    new JavaKeyStoreParser(bytes, password).parse();
  } catch (cause) {
    throw new KeyStoreError(wrongPassword, { cause });
  }
  const chains = entries.map((entry) =>
    ('chain' in entry ? entry.chain : [entry.cert]).map(({ value }) => new X509Certificate(value)),
  );
  const key = entries.find((entry) => 'chain' in entry)?.protectedPrivateKey;
  return {
    trusted: chains.flatMap((chain) => chain.slice(0, 1)),
    certificates: chains.flat(),
    openKey:
      key &&
      ((secret) =>
        createPrivateKey(new KeyProtector(secret).recover(new EncryptedPrivateKeyInfo(key)))),
  };
}
