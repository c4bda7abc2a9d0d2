import type { MessageOf, MessageSchema } from '../../../../kafka/protocol/schema.ts';
import type { Lane, Meaning, Subject } from '../arrow.ts';

/** The two ends of an exchange, and what earlier frames have shown. */
export interface Context {
  readonly client: Lane;
  readonly server: Lane;
  readonly clientId: string;
  /** By topic id. Newer requests name no topic. */
  readonly topicNames: Map<string, string>;
  /** The subject of the connection's previous response, if it delivered records. */
  readonly delivered: Subject | undefined;
}

/** Without a subject of its own, a frame has that of its API. */
export type Explanation = Omit<Meaning, 'subject'> & {
  readonly subject?: Subject;
  /** Set if the records of the frame hold a secret. */
  readonly secret?: Uint8Array | undefined;
};

export interface Explainer<Request = unknown, Response = unknown> {
  subject(request: Request, context: Context): Subject;
  request(request: Request, context: Context): Explanation;
  /** Gets only responses without an error, unless `readsErrors` is set. */
  response?(response: Response, request: Request, context: Context): Explanation;
  readonly readsErrors?: boolean;
}

export type ExplainedApi = readonly [request: MessageSchema, explainer: Explainer];

/** Types an explainer by the two schemas of its API. */
export function explain<const Request extends MessageSchema, const Response extends MessageSchema>(
  [request]: readonly [Request, Response],
  explainer: Explainer<MessageOf<Request>, MessageOf<Response>>,
): ExplainedApi {
  return [request, explainer as Explainer];
}

export function topicName(name: string, topicId: string, { topicNames }: Context): string {
  return name || (topicNames.get(topicId) ?? topicId);
}

const listedMax = 4;

/** Lists the first few names. */
export function listOf(names: readonly (string | number)[]): string {
  const more = listedMax < names.length ? ` (+${names.length - listedMax})` : '';
  return names.slice(0, listedMax).join(', ') + more;
}
