import type { KeyObject, X509Certificate } from 'node:crypto';

export interface StoreContents {
  /** The certificates that count if the file is a trust store. */
  readonly trusted: readonly X509Certificate[];
  readonly certificates: readonly X509Certificate[];
  /** Decrypts the first private key. Undefined if there is none. */
  readonly openKey: ((password: string) => KeyObject) | undefined;
}

/** Java's message. */
export const wrongPassword = 'keystore password was incorrect';
