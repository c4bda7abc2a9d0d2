import { roles } from '../access/roles.ts';
import { integerIn } from './route-input.ts';
import { type ApiCall, ApiError, json, type Route, readFields } from './routes.ts';
import { checkPassword } from './session-routes.ts';

const usersPath = '/api/users';
const auditRows = 200;

/** Routes for users and the audit log. */
export const userRoutes: readonly Route[] = [
  { method: 'GET', path: usersPath, access: 'administrator', handle: list },
  { method: 'POST', path: usersPath, access: 'administrator', handle: add },
  { method: 'POST', path: `${usersPath}/:id/role`, access: 'administrator', handle: changeRole },
  { method: 'DELETE', path: `${usersPath}/:id`, access: 'administrator', handle: remove },
  { method: 'GET', path: '/api/audit', access: 'administrator', handle: audit },
];

async function list({ services }: ApiCall): Promise<Response> {
  return json(await services.users.list());
}

/** Adds a user, who has to change the password at the first login. */
async function add(call: ApiCall): Promise<Response> {
  const { username = '', password = '', role = '' } = await readFields(call.request);
  if (!/^[\w.@-]{1,50}$/.test(username)) {
    throw new ApiError(422, 'badUserName');
  }
  checkPassword(password);
  call.note(`${username} as ${roleIn(role)}`);
  await call.beginChange();
  const isNew = await call.services.users.add(username, password, roleIn(role));
  if (!isNew) throw new ApiError(409, 'userExists', { user: username });
  await call.services.persist();
  return json({}, 201);
}

async function changeRole(call: ApiCall): Promise<Response> {
  const id = otherUser(call);
  const role = roleIn((await readFields(call.request))['role'] ?? '');
  call.note(`${await nameOf(call, id)} as ${role}`);
  await call.beginChange();
  await call.services.users.changeRole(id, role);
  await call.services.sessions.endAll(id);
  await call.services.persist();
  return json({});
}

async function remove(call: ApiCall): Promise<Response> {
  const id = otherUser(call);
  call.note(await nameOf(call, id));
  await call.beginChange();
  await call.services.users.remove(id);
  await call.services.sessions.endAll(id);
  await call.services.persist();
  return json({});
}

async function audit({ services }: ApiCall): Promise<Response> {
  await services.audit.catchUp();
  return json(await services.audit.latest(auditRows));
}

/**
 * Returns the user's id. Throws ApiError for the caller's own id, so that one administrator always
 * remains.
 */
function otherUser({ parameters, user }: ApiCall): number {
  const id = integerIn(parameters['id'], 1, 2 ** 53, 0);
  if (id === user?.id) throw new ApiError(409, 'ownAccount');
  return id;
}

async function nameOf({ services }: ApiCall, id: number): Promise<string> {
  return (await services.users.list()).find((user) => user.id === id)?.username ?? String(id);
}

function roleIn(text: string) {
  const role = roles.find((each) => each === text);
  if (role === undefined) throw new ApiError(422, 'badRole', { roles: roles.join(', ') });
  return role;
}
