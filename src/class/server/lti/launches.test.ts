import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { decodeJwt, exportJWK, generateKeyPair, SignJWT } from 'jose';
import { expect, onTestFinished, test } from 'vitest';
import { ServedClass } from '../../testing/served-class.ts';
import { lesson } from '../../testing/test-classroom.ts';
import { scoreScope } from './launch-claims.ts';

const lti = 'https://purl.imsglobal.org/spec/lti/claim/';
const { publicKey, privateKey } = await generateKeyPair('RS256');
const keys = [{ ...(await exportJWK(publicKey)), kid: 'k1' }];
const assignment = {
  id: 'a',
  title: 'A',
  steps: [`${lesson}#read`],
  points: 1,
  dueAtMs: null,
  countsHelped: false,
};

/** Serves the keys, and records the audiences of the requests for a token. */
async function startPlatform() {
  const audiences: unknown[] = [];
  const server = createServer((request, response) => {
    void text(request).then((form) => {
      const assertion = new URLSearchParams(form).get('client_assertion');
      if (assertion !== null) audiences.push(decodeJwt(assertion).aud);
      response
        .writeHead(request.url === '/down' ? 503 : 200)
        .end(JSON.stringify({ keys, access_token: 't' }));
    });
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  return { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, audiences };
}

async function openCourse() {
  const { url, audiences } = await startPlatform();
  const served = new ServedClass();
  const { ownerToken: token } = await served.start();
  const owner = await served.enter({ type: 'own', token, room: 0 });
  const platform = {
    issuer: url,
    clientId: 'c',
    deploymentId: 'd',
    authUrl: url,
    tokenUrl: url,
    jwksUrl: url,
  };
  const register = (more: object) =>
    owner.ask({ type: 'platforms', platforms: [{ ...platform, ...more }] });
  await register({});
  const instructor = await served.enter({ type: 'teach', token, seat: 's', name: '' });
  await instructor.ask({ type: 'assign', assignment });
  const room = () => instructor.received.findLast((each) => each.type === 'room')!.room;
  const usual = {
    iss: url,
    aud: 'c',
    sub: 'u1',
    iat: Date.now() / 1000,
    exp: Date.now() / 1000 + 600,
    [`${lti}message_type`]: 'LtiResourceLinkRequest',
    [`${lti}version`]: '1.3.0',
    [`${lti}deployment_id`]: 'd',
    [`${lti}target_link_uri`]: `${served.origin}/lti/launch?assignment=${room().launchKeys['a']}`,
    [`${lti}resource_link`]: { id: 'r' },
    [`${lti}roles`]: ['Learner'],
    'https://purl.imsglobal.org/spec/lti-ags/claim/endpoint': {
      scope: [scoreScope],
      lineitem: url,
    },
  };
  /** Returns `signed in`, or the text of the refusal. */
  const launch = async (claims: object = {}, header: object = { kid: 'k1' }) => {
    const login = await fetch(`${served.origin}/lti/login?iss=${url}`, { redirect: 'manual' });
    const body = new URL(login.headers.get('location')!).searchParams;
    const jwt = new SignJWT({ ...usual, nonce: body.get('nonce'), ...claims });
    body.set(
      'id_token',
      await jwt.setProtectedHeader({ alg: 'RS256', ...header }).sign(privateKey),
    );
    const response = await fetch(`${served.origin}/lti/launch`, {
      method: 'POST',
      redirect: 'manual',
      body,
    });
    return response.status === 303 ? 'signed in' : await response.text();
  };
  return { served, token, url, audiences, owner, instructor, room, register, launch };
}

test('each bad launch is refused with its cause', async () => {
  const { url, instructor, register, launch } = await openCourse();
  expect(await launch({}, {})).toContain('names no key (kid)');
  expect(await launch({}, { kid: 'other' })).toContain('keyset lacks');
  for (const name of ['version', 'message_type', 'roles', 'deployment_id', 'resource_link'])
    expect(await launch({ [lti + name]: undefined })).toContain(`at ${name}`);
  for (const [claims, cause] of [
    [{ [`${lti}version`]: '11.3' }, 'at version'],
    [{ sub: undefined }, 'at sub'],
    [{ iat: Date.now() / 1000 + 864_000 }, '"iat"'],
    [{ iat: 11_111, exp: 22_222 }, '"exp"'],
    [{ aud: ['c', 'other'] }, 'another client'],
    [{ nonce: 'other' }, 'nonce'],
    [{ [`${lti}deployment_id`]: 'd2' }, 'Deployment ID: d2'],
    [
      {
        [`${lti}roles`]: ['Learner', 'http://purl.imsglobal.org/vocab/lti/system/person#TestUser'],
      },
      'Only learners',
    ],
  ] as const)
    expect(await launch(claims)).toContain(cause);
  await register({ jwksUrl: `${url}/down` });
  expect(await launch()).toContain('could not fetch');
  expect(instructor.received.filter(({ type }) => type === 'learner')).toEqual([]);
});

test('a launch works on a laptop whose clock is eight hours behind', async () => {
  const { launch } = await openCourse();
  const iat = Date.now() / 1000 + 8 * 3600;
  expect(await launch({ iat, exp: iat + 600 })).toBe('signed in');
});

test('through a term, a copied course works, grades use the token audience, and refusals name their cause', async () => {
  const { audiences, owner, instructor, room, register, launch } = await openCourse();
  await register({ tokenAudience: 'tokens' });
  for (const id of ['Spring', 'Autumn'])
    expect(await launch({ [`${lti}context`]: { id } })).toBe('signed in');
  await expect.poll(() => room().courses).toEqual(['Spring', 'Autumn']);
  const learner = instructor.received.find((each) => each.type === 'learner')!.learner.id;
  await instructor.ask({ type: 'grade', learner, assignment: 'a', points: 1, comment: '' });
  await expect.poll(() => audiences, { timeout: 50_000 }).toEqual(['tokens']);

  await instructor.ask({ type: 'settings', settings: { ...room().settings, learnersMax: 1 } });
  expect(await launch({ sub: 'u2' })).toContain('The class is full.');
  await instructor.ask({ type: 'remove', learner });
  expect(await launch()).toContain('You are no longer in this class.');
  await instructor.ask({ type: 'assign', assignment: { ...assignment, isDraft: true } });
  expect(await launch()).toContain('not open yet.');
  await owner.ask({ type: 'archive', isArchived: true });
  expect(await launch()).toContain('is archived.');
});

test('a restored copy takes the launches once its original is archived', async () => {
  const { served, token, owner, launch } = await openCourse();
  const backup = String(await owner.ask({ type: 'back-up-class' }));
  await owner.ask({ type: 'add-class' });
  const copy = await served.enter({ type: 'own', token, room: 1 });
  await copy.ask({ type: 'restore-backup', text: backup });
  await owner.ask({ type: 'archive', isArchived: true });
  expect(await launch()).toBe('signed in');
  await copy.ask({ type: 'archive', isArchived: true });
  expect(await launch()).toContain('is archived.');
});
