// biome-ignore-all lint/style/noDefaultExport: these CommonJS files export one value.
// The entry of jks-js loads all of node-forge, which would add 400 kB to each bundle.
declare module 'jks-js/lib/keystore/JavaKeyStoreParser.js' {
  export default class JavaKeyStoreParser {
    constructor(bytes: Buffer, password: string | undefined);
    parse(): ReturnType<typeof import('jks-js').parseJks>;
  }
}
declare module 'jks-js/lib/encryption/EncryptedPrivateKeyInfo.js' {
  export default class EncryptedPrivateKeyInfo {
    constructor(bytes: Buffer);
  }
}
declare module 'jks-js/lib/encryption/KeyProtector.js' {
  export default class KeyProtector {
    constructor(password: string);
    /** Returns the key as PEM. */
    recover(encrypted: object): string;
  }
}
declare module 'node-forge/lib/pbe.js' {}
declare module 'node-forge/lib/md.all.js' {}
// @types/node-forge lacks `pbe`. Strings hold one byte in each character.
declare module 'node-forge/lib/forge.js' {
  export interface Asn1 {
    readonly value: string | readonly Asn1[];
  }
  interface Bytes {
    getBytes(): string;
  }
  interface Hash {
    readonly digestLength: number;
  }
  interface Cipher {
    readonly output: Bytes;
    update(input: Bytes): void;
    finish(): boolean;
  }
  type KeyInput = [password: string, salt: Bytes, id: number, rounds: number, size: number, Hash];
  const forge: {
    oids: Readonly<Record<string, string>>;
    md: { algorithms: Readonly<Record<string, { create(): Hash }>> };
    util: { createBuffer(bytes: string): Bytes; encodeUtf8(text: string): string };
    asn1: {
      fromDer(bytes: string, options?: { parseAllBytes: boolean }): Asn1;
      toDer(value: Asn1): Bytes;
      derToOid(bytes: string): string;
      derToInteger(bytes: string): number;
    };
    pbe: {
      maxIterations: number;
      generatePkcs12Key(...input: KeyInput): Bytes;
      getCipher(oid: string, parameters: Asn1, password: string): Cipher;
    };
  };
  export default forge;
}
