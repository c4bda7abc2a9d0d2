import { parseJson } from '../../base/parse-json.ts';
import type { Scheduler } from '../../base/scheduler.ts';
import { withoutSecrets } from '../config/without-secrets.ts';
import { EfakError, type ErrorCode, type Problem } from '../errors/problem.ts';

export interface HttpOptions {
  readonly method: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly signal: AbortSignal;
}

/** Sends a request without a body, and follows no redirect. The host provides it; see `EfakHost`. */
export type SendHttp = (url: URL, options: HttpOptions) => Promise<Response>;

export interface RestPorts {
  readonly send: SendHttp;
  readonly scheduler: Scheduler;
}

/** A service has refused a request, or has not responded. The message has no secrets. */
export class RestError extends EfakError {
  override readonly name = 'RestError';
  /** Undefined without a response. */
  readonly status: number | undefined;

  constructor(code: ErrorCode, values?: Problem['values'], status?: number) {
    super(code, values);
    this.status = status;
  }
}

/** A proxy or a starting server responds with these, while another address may work. */
const unavailableStatuses = [502, 503, 504];
const timeoutMs = 10_000;
const answerLengthMax = 16_777_216;
const messageLengthMax = 300;

/** Calls a JSON API that has one or more equal addresses. A login in an address is sent as Basic authentication. */
export class RestClient {
  readonly #ports: RestPorts;
  readonly #service: string;
  /** The one that responded last comes first. */
  #urls: readonly URL[];

  constructor(ports: RestPorts, service: string, urls: readonly string[]) {
    this.#ports = ports;
    this.#service = service;
    this.#urls = urls.map((url) => new URL(url));
  }

  /** Returns the parsed body, or undefined if it is not JSON. Rejects with RestError. */
  async call(method: 'GET' | 'POST' | 'PUT', path: string): Promise<unknown> {
    let failure: Problem = { code: 'serviceUnreachable' };
    const urls = this.#urls;
    for (const base of urls) {
      const answer = await this.#exchange(base, method, path);
      if ('code' in answer) {
        failure = answer;
        continue;
      }
      if (unavailableStatuses.includes(answer.status) && base !== urls.at(-1)) continue;
      this.#urls = [base, ...this.#urls.filter((url) => url !== base)];
      const body = parseJson(answer.text);
      if (200 <= answer.status && answer.status < 300) return body;
      const said = (body as { readonly message?: unknown } | null | undefined)?.message;
      const reason =
        typeof said === 'string' ? `: ${withoutSecrets(said.slice(0, messageLengthMax))}` : '';
      throw new RestError(
        'serviceFailed',
        { service: this.#service, status: `${answer.status}${reason}` },
        answer.status,
      );
    }
    throw new RestError(failure.code, failure.values);
  }

  /** Returns the response, or why there is none. */
  async #exchange(
    base: URL,
    method: string,
    path: string,
  ): Promise<{ status: number; text: string } | Problem> {
    const timeout = new AbortController();
    const timer = this.#ports.scheduler.after(timeoutMs, () => timeout.abort());
    try {
      const url = new URL(`${base.origin}${base.pathname.replace(/\/+$/, '')}${path}`);
      const headers = {
        accept: 'application/json',
        'content-type': 'application/json',
        ...loginOf(base),
      };
      const response = await this.#ports.send(url, { method, headers, signal: timeout.signal });
      return { status: response.status, text: await textOf(response) };
    } catch (error) {
      const target = { service: this.#service, host: base.host };
      if (timeout.signal.aborted)
        return { code: 'serviceTimedOut', values: { ...target, seconds: timeoutMs / 1_000 } };
      const reason = withoutSecrets(error instanceof Error ? error.message : String(error));
      return { code: 'serviceUnreachable', values: { ...target, reason } };
    } finally {
      timer.dispose();
    }
  }
}

/** Returns the header for the login in an address. */
export function loginOf({ username, password }: URL): Readonly<Record<string, string>> {
  if (username === '' && password === '') return {};
  // A URL holds the UTF-8 bytes as %XX, and `btoa` takes one byte for each character.
  const bytes = `${username}:${password}`.replace(/%([\da-f]{2})/gi, (_, hex: string) =>
    String.fromCharCode(Number.parseInt(hex, 16)),
  );
  return { authorization: `Basic ${btoa(bytes)}` };
}

async function textOf({ body }: Response): Promise<string> {
  const reader = (body as ReadableStream<Uint8Array> | null)?.getReader();
  const decoder = new TextDecoder();
  let text = '';
  for (let part = await reader?.read(); part?.done === false; part = await reader?.read()) {
    text += decoder.decode(part.value, { stream: true });
    if (text.length <= answerLengthMax) continue;
    await reader?.cancel();
    throw new RangeError('the response is larger than 16 MB');
  }
  return text;
}
