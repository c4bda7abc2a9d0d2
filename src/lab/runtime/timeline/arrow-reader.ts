import { type ApiSpec, apiOf } from '../../../kafka/protocol/api.ts';
import { isKnownVersion } from '../../../kafka/protocol/codec.ts';
import { errorNameOf } from '../../../kafka/protocol/error-codes.ts';
import { METADATA_TOPIC_ID } from '../../../kafka/protocol/uuid.ts';
import { type Exchange, ExchangeMatcher } from '../inspector/exchange-matcher.ts';
import type { TapFrame, TappedConnection, TappedProcess } from '../inspector/tap-messages.ts';
import type { Arrow, ArrowBatch, Fact, Gap, Subject } from './arrow.ts';
import type { Context, Explanation } from './explain/explainer.ts';
import { explainerOf } from './explain/explainers.ts';
import { laneOf } from './lanes.ts';
import { type ReadFrame, readFrame } from './read-frame.ts';
import { sentenceOfError } from './sentences.ts';

/** An exchange whose request is decoded. */
interface Asked {
  readonly api: ApiSpec;
  readonly exchange: Exchange;
  readonly request: ReadFrame;
  readonly context: Context;
}

/** Two processes' clocks can differ by a little. An effect is still drawn after its cause. */
const causeMs = 0.01;

/** Turns the frames of the tap into the arrows of the timeline. */
export class ArrowReader {
  readonly matcher: ExchangeMatcher = new ExchangeMatcher({
    onRequest: (exchange, ends) => this.#onRequest(exchange, ends),
    onResponse: (exchange, response, ends) => this.#onResponse(exchange, response, ends),
    // The request was sent before the recording, or the tap has reported its loss.
    onUnmatched: () => undefined,
  });
  readonly topicNames: Map<string, string> = new Map([[METADATA_TOPIC_ID, '__cluster_metadata']]);
  /** The last response of each connection, if it was a Fetch with records. */
  readonly #deliveries = new WeakMap<TappedConnection, { subject: Subject; atMs: number }>();
  #arrows: Arrow[] = [];
  #gap: Gap | undefined;
  #lastId = 0;

  addExit(process: TappedProcess, atMs: number): void {
    const lane = laneOf(process);
    const mayVote = lane.isServer && !lane.program.includes('broker');
    const facts: Fact[] = mayVote ? [{ kind: 'voter', machine: lane.machine, role: 'silent' }] : [];
    // A server's exit is stored with the elections, where busy clients cannot push it out.
    const subject = lane.isServer ? 'quorum' : 'other';
    const meaning = { subject, says: 'exits', api: '', facts } as const;
    this.#arrows.push({ ...meaning, id: ++this.#lastId, atMs, side: 'exit', from: lane, to: lane });
  }

  lose(frames: number, atMs: number): void {
    if (frames === 0) return;
    const { fromMs = atMs, count = 0 } = this.#gap ?? {};
    this.#gap = { reason: 'flood', fromMs, toMs: atMs, count: count + frames };
  }

  /** Returns the arrows and the gap since the last call. */
  take(): ArrowBatch {
    const batch = { event: 'arrows', arrows: this.#arrows, gap: this.#gap } as const;
    this.#arrows = [];
    this.#gap = undefined;
    return batch;
  }

  /**
   * The meaning of a Fetch depends on the response before it, which another process reports. That
   * one is certain to have arrived only with the next response, so a Fetch waits for its own.
   */
  #onRequest(exchange: Exchange, ends: TappedConnection): void {
    if (apiOf(exchange.apiKey)?.name === 'Fetch') return;
    const asked = this.#read(exchange, ends);
    if (asked !== undefined) this.#addRequest(asked, exchange.atMs);
  }

  #onResponse(exchange: Exchange, frame: TapFrame, ends: TappedConnection): void {
    const asked = this.#read(exchange, ends);
    if (asked === undefined) return;
    const isFetch = asked.api.name === 'Fetch';
    const askedAtMs = Math.max(exchange.atMs, (this.#deliveries.get(ends)?.atMs ?? 0) + causeMs);
    if (isFetch) this.#addRequest(asked, askedAtMs);
    const response = readFrame(asked.api.response, exchange.apiVersion, frame);
    const { secret, ...meaning } = explainResponse(asked, response, frame);
    const secretAt =
      secret === undefined ? response.secretAt : secret.byteOffset - frame.bytes.byteOffset;
    const arrow = this.#add(asked, meaning, {
      atMs: Math.max(frame.atMs, askedAtMs + causeMs),
      response: cutAt(frame, secretAt),
      isMasked: secretAt !== undefined,
    });
    if (!isFetch) return;
    if (arrow.subject === 'routine' || arrow.isError) this.#deliveries.delete(ends);
    else this.#deliveries.set(ends, arrow);
  }

  /** Returns undefined for other protocols, such as HTTP or the raw token of an old SASL client. */
  #read(exchange: Exchange, ends: TappedConnection): Asked | undefined {
    const { apiKey, apiVersion, clientId = '' } = exchange;
    const api = apiOf(apiKey);
    if (api === undefined || !isKnownVersion(api.request, apiVersion)) return undefined;
    const context: Context = {
      client: laneOf(ends.client, clientId),
      server: laneOf(ends.server),
      clientId,
      topicNames: this.topicNames,
      delivered: this.#deliveries.get(ends)?.subject,
    };
    return {
      api,
      exchange,
      context,
      request: readFrame(api.request, apiVersion, exchange.request),
    };
  }

  #addRequest(asked: Asked, atMs: number): void {
    const { api, request, context } = asked;
    const meaning = explainerOf(api.request).request(request.message, context);
    this.#add(asked, meaning, { atMs, response: undefined, isMasked: false });
  }

  #add(
    { api, exchange, request, context }: Asked,
    meaning: Explanation,
    {
      atMs,
      response,
      isMasked,
    }: { atMs: number; response: TapFrame | undefined; isMasked: boolean },
  ): Arrow {
    const { client, server } = context;
    const arrow: Arrow = {
      subject: explainerOf(api.request).subject(request.message, context),
      ...meaning,
      ...(response === undefined
        ? { side: 'request', from: client, to: server }
        : { side: 'response', from: server, to: client }),
      id: ++this.#lastId,
      atMs,
      api: api.name,
      exchange: { ...exchange, request: cutAt(exchange.request, request.secretAt), response },
      isMasked: isMasked || request.secretAt !== undefined,
    };
    this.#arrows.push(arrow);
    return arrow;
  }
}

function explainResponse(
  { api, request, context }: Asked,
  { message, errorCode }: ReadFrame,
  frame: TapFrame,
): Explanation {
  const explainer = explainerOf(api.request);
  const error = errorNameOf(errorCode);
  const refusal = { says: sentenceOfError(error), label: error, values: { error }, isError: true };
  if (errorCode !== 0 && !explainer.readsErrors) return refusal;
  try {
    const meaning = explainer.response?.(message, request.message, context) ?? { says: 'responds' };
    return errorCode !== 0 && meaning.subject === 'routine' ? refusal : meaning;
  } catch {
    // Bytes inside a field can be anything, such as the assignment of a group that has no consumers.
    return { says: 'responds', secret: api.name === 'Fetch' ? frame.bytes : undefined };
  }
}

/** Copies the start of the frame, because a view would carry the whole buffer to the page. */
function cutAt(frame: TapFrame, end: number | undefined): TapFrame {
  return end === undefined ? frame : { ...frame, bytes: frame.bytes.slice(0, end) };
}
