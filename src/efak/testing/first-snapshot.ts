import type { LiveSnapshot } from '../api/cluster-routes.ts';

/** Reads a response of `/live` up to its first snapshot, and closes it. */
export async function firstSnapshot({ body }: Response): Promise<LiveSnapshot> {
  let text = '';
  for await (const chunk of body?.pipeThrough(new TextDecoderStream()) ?? []) {
    text += chunk;
    const [, data] = /event: snapshot\ndata: (.*)\n/.exec(text) ?? [];
    if (data !== undefined) return JSON.parse(data);
  }
  throw new Error(`no snapshot in ${text}`);
}
