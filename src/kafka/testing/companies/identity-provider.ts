import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { exportJWK, generateKeyPair, SignJWT } from 'jose';

/** Starts a stand-in for an OAuth server, with `/token` and `/jwks`. The secret of a client `x` is `x-secret`. */
export async function startIdentityProvider() {
  const { privateKey, publicKey } = await generateKeyPair('RS256');
  const header = { alg: 'RS256', kid: 'one' };
  const keys = [{ ...(await exportJWK(publicKey)), ...header, use: 'sig' }];
  const sign = (sub: string) =>
    new SignJWT({ sub, scope: 'kafka', aud: 'kafka', iss: 'test' })
      .setProtectedHeader(header)
      .setIssuedAt()
      .setExpirationTime('1h')
      .sign(privateKey);
  const server = createServer(async (request, response) => {
    const respond = (status: number, body: object) =>
      response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(body));
    const login = Buffer.from(
      request.headers.authorization?.slice('Basic '.length) ?? '',
      'base64',
    );
    const [id = '', secret] = login.toString().split(':');
    const grant = new URLSearchParams(await text(request)).get('grant_type');
    if (request.url === '/jwks') respond(200, { keys });
    else if (grant !== 'client_credentials') respond(400, { error: 'unsupported_grant_type' });
    else if (secret !== `${id}-secret`) respond(401, { error: 'invalid_client' });
    else respond(200, { access_token: await sign(id), token_type: 'Bearer', expires_in: 3600 });
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  return { origin, sign, stop: () => server.close() };
}
