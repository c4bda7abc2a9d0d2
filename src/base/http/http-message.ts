/** Headers in their original order and spelling. A name may occur more than once. */
export type HeaderList = readonly (readonly [name: string, value: string])[];

/** The part of a message before its body. */
export interface HttpHead {
  /** `METHOD target version` of a request, or `version status reason` of a response. */
  readonly firstLine: readonly [string, string, string];
  readonly headers: HeaderList;
  /** The original text, including the blank line. */
  readonly text: string;
}

/** Size limits for received messages. Larger ones lead to an `HttpError`. */
export interface HttpLimits {
  /** Limit for the first line and the headers together. The same limit applies to the trailers. */
  readonly headBytesMax: number;
  readonly headersMax: number;
  readonly bodyBytesMax: number;
}

export const defaultLimits: HttpLimits = {
  headBytesMax: 65_536,
  headersMax: 200,
  bodyBytesMax: 67_108_864,
};

/** The received bytes are not valid HTTP. `status` is the status code for the response. */
export class HttpError extends Error {
  override readonly name = 'HttpError';
  readonly status: 400 | 413 | 431 | 501;
  constructor(status: HttpError['status'], message: string) {
    super(message);
    this.status = status;
  }
}

/**
 * Returns the value of a header. Several values are joined with commas (RFC 9110, 5.3). Returns undefined if the
 * header is missing.
 */
export function headerOf(headers: HeaderList, name: string): string | undefined {
  const values = headers.filter(([key]) => key.toLowerCase() === name).map(([, value]) => value);
  return values.length === 0 ? undefined : values.join(', ');
}

/** Reason phrases of the status codes that our servers send (RFC 9110). */
export const reasonPhrases: Readonly<Record<number, string>> = {
  200: 'OK',
  201: 'Created',
  202: 'Accepted',
  204: 'No Content',
  301: 'Moved Permanently',
  302: 'Found',
  303: 'See Other',
  304: 'Not Modified',
  400: 'Bad Request',
  401: 'Unauthorized',
  403: 'Forbidden',
  404: 'Not Found',
  405: 'Method Not Allowed',
  408: 'Request Timeout',
  409: 'Conflict',
  413: 'Content Too Large',
  415: 'Unsupported Media Type',
  422: 'Unprocessable Content',
  429: 'Too Many Requests',
  431: 'Request Header Fields Too Large',
  500: 'Internal Server Error',
  501: 'Not Implemented',
  502: 'Bad Gateway',
  503: 'Service Unavailable',
  504: 'Gateway Timeout',
};
