import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { onTestFinished } from 'vitest';

interface PostedScore {
  readonly scoreGiven: number;
  readonly comment?: string;
  readonly timestamp: string;
  readonly gradingProgress: string;
  readonly submission?: { readonly submittedAt?: string };
  readonly 'https://canvas.instructure.com/lti/submission'?: { readonly new_submission?: boolean };
}

type Reply = readonly [status: number, body: object];

/**
 * A stand-in for the score services of Canvas and Moodle, for one user. It follows their rules in Canvas's
 * `app/controllers/lti/ims/scores_controller.rb` and Moodle's `gradebookservices/classes/local/resources/scores.php`.
 * It checks no signature.
 */
export class GradebookStandIn {
  origin = '';
  tokenCount = 0;
  readonly canvas = {
    isPublished: true,
    attemptsLeft: 1,
    score: undefined as number | undefined,
    submittedAt: undefined as string | undefined,
    comments: [] as string[],
  };
  readonly moodle = { score: undefined as number | undefined, feedback: '', modifiedAtSeconds: 0 };

  get canvasItem(): string {
    return `${this.origin}/api/lti/courses/1/line_items/1`;
  }

  get moodleItem(): string {
    return `${this.origin}/mod/lti/services.php/2/lineitems/3/lineitem?type_id=1`;
  }

  /** It ends with the test. */
  static async start(): Promise<GradebookStandIn> {
    const standIn = new GradebookStandIn();
    const server = createServer(async (request, response) => {
      const [status, body] = standIn.#reply(
        request.url ?? '',
        await text(request),
        request.headers.authorization,
      );
      response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(body));
    });
    await once(server.listen(0, '127.0.0.1'), 'listening');
    onTestFinished(() => server.close().closeAllConnections());
    standIn.origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
    return standIn;
  }

  #reply(url: string, body: string, authorization: string | undefined): Reply {
    if (url === '/token') {
      this.tokenCount += 1;
      return [200, { access_token: `token-${this.tokenCount}`, expires_in: 3_600 }];
    }
    if (authorization !== `Bearer token-${this.tokenCount}`) return [401, {}];
    if (url === '/api/lti/courses/1/line_items/1/scores') return this.#toCanvas(JSON.parse(body));
    if (url.endsWith('/3/lineitem/scores?type_id=1')) return this.#toMoodle(JSON.parse(body));
    return [404, {}];
  }

  #toCanvas(score: PostedScore): Reply {
    const { canvas } = this;
    const refuse = (message: string): Reply => [
      422,
      { errors: { type: 'unprocessable_entity', message } },
    ];
    if (!canvas.isPublished) return refuse('This assignment is still unpublished');
    if (score['https://canvas.instructure.com/lti/submission']?.new_submission !== false) {
      if (canvas.attemptsLeft === 0)
        return refuse(
          'The maximum number of allowed attempts has been reached for this submission',
        );
      canvas.attemptsLeft -= 1;
      canvas.submittedAt = score.submission?.submittedAt ?? new Date().toISOString();
    }
    canvas.score = score.scoreGiven;
    if (score.comment) canvas.comments.push(score.comment);
    return [200, {}];
  }

  #toMoodle(score: PostedScore): Reply {
    const modifiedAtSeconds = Math.floor(Date.parse(score.timestamp) / 1_000);
    if (modifiedAtSeconds <= this.moodle.modifiedAtSeconds)
      return [409, { reason: 'Refusing score with an earlier timestamp' }];
    Object.assign(this.moodle, {
      score: score.gradingProgress === 'FullyGraded' ? score.scoreGiven : undefined,
      feedback: score.comment ?? '',
      modifiedAtSeconds,
    });
    return [200, {}];
  }
}
