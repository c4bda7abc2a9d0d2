import type { HttpHandler } from '../../base/http/server-connection.ts';

/** Calls EFAK's API as a browser does, with the cookie of the last login. */
export class EfakClient {
  readonly #origin: string;
  readonly #send: (request: Request) => Response | Promise<Response>;
  #cookie = '';

  /** Takes the origin of a server, or the handler of an EFAK in this process. */
  constructor(efak: string | HttpHandler) {
    this.#origin = typeof efak === 'string' ? efak : 'http://efak:8048';
    this.#send =
      typeof efak === 'string' ? fetch : (request) => efak(request, { host: 'test', port: 1 });
  }

  /** A request with a body is a POST. */
  async fetch(path: string, body?: object): Promise<Response> {
    const headers = { cookie: this.#cookie, 'content-type': 'application/json' };
    const options = { headers, ...(body && { method: 'POST', body: JSON.stringify(body) }) };
    const response = await this.#send(new Request(this.#origin + path, options));
    this.#cookie = response.headers.get('set-cookie')?.split(';')[0] ?? this.#cookie;
    return response;
  }

  async json<T>(path: string, body?: object): Promise<T> {
    return (await (await this.fetch(path, body)).json()) as T;
  }

  /** Logs in as the first user, and sets a password if EFAK asks for one. */
  async logIn(): Promise<this> {
    const first = { username: 'admin', password: '123456' };
    const { mustChange } = await this.json<{ readonly mustChange: boolean }>('/api/session', first);
    if (mustChange)
      await this.json('/api/password', { current: first.password, password: 'a long password' });
    return this;
  }
}
