import { md5 } from '@noble/hashes/legacy.js';
import { toHex } from '../../../base/hex.ts';
import type { Random } from '../../../base/random.ts';
import { joinChunks } from '../../protocol/byte-writer.ts';
import { digestIdentity, superUser } from '../tree/acls.ts';
import { utf8 } from '../wire/jute.ts';
import { KeeperError } from '../wire/keeper-error.ts';
import type { Identity, Request } from '../wire/messages.ts';
import type { ZooKeeperConfig } from '../zookeeper-config.ts';

/** Limits for the identities of a connection. Each write carries them into the log. */
const IDENTITIES_MAX = 20;
const TOKEN_CHARACTERS_MAX = 1024;
const realm = 'zk-sasl-md5';

/** The identities of one connection: its address and its logins. The methods throw KeeperError AuthFailed. */
export class Logins {
  readonly identities: Identity[];
  readonly #config: ZooKeeperConfig;
  readonly #nonce: string;

  constructor(config: ZooKeeperConfig, random: Random, clientHost: string) {
    this.#config = config;
    this.#nonce = toHex(random.bytes(16));
    this.identities = [{ scheme: 'ip', id: clientHost }];
  }

  /** Adds a digest login. Every password is accepted, but a wrong one matches no ACL. */
  auth({ scheme, credentials }: Request<'auth'>): void {
    if (scheme === 'ip') return;
    if (scheme !== 'digest' || TOKEN_CHARACTERS_MAX < credentials.length) refuse();
    const login = digestIdentity(credentials);
    if (login.id === this.#config.superDigest) this.#add(superUser);
    this.#add(login);
  }

  /** Returns the server's next token of SASL DIGEST-MD5 (RFC 2831). */
  sasl(token: string): string {
    const nonce = this.#nonce;
    if (token === '') return `realm="${realm}",nonce="${nonce}",charset=utf-8,algorithm=md5-sess`;
    if (TOKEN_CHARACTERS_MAX < token.length) refuse();
    const pairs = token.matchAll(/([\w-]+)=(?:"([^"]*)"|([^,]*))/g);
    const fields = new Map(Array.from(pairs, ([, name, quoted, plain]) => [name, quoted ?? plain]));
    const user = fields.get('username') ?? refuse();
    const password = this.#config.saslUsers.get(user) ?? refuse();
    const cnonce = fields.get('cnonce');
    const salt = `:${nonce}:${cnonce}${fields.has('authzid') ? `:${fields.get('authzid')}` : ''}`;
    const secret = toHex(md5(joinChunks([md5(utf8(`${user}:${realm}:${password}`)), utf8(salt)])));
    const proof = (method: string) => {
      const target = hash(`${method}:${fields.get('digest-uri')}`);
      return hash(`${secret}:${nonce}:${fields.get('nc')}:${cnonce}:auth:${target}`);
    };
    if (fields.get('response') !== proof('AUTHENTICATE')) refuse();
    this.#add({ scheme: 'sasl', id: user });
    return `rspauth=${proof('')}`;
  }

  #add(login: Identity): void {
    if (this.identities.some(({ scheme, id }) => scheme === login.scheme && id === login.id))
      return;
    if (IDENTITIES_MAX <= this.identities.length) refuse();
    this.identities.push(login);
  }
}

function hash(text: string): string {
  return toHex(md5(utf8(text)));
}

function refuse(): never {
  throw new KeeperError('AuthFailed');
}
