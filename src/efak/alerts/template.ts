import type { Problem } from '../errors/problem.ts';
import type { ChannelKind } from './alert-rule.ts';

/** The channels that take a POST request with JSON. */
export type WebChannel = Exclude<ChannelKind, 'email'>;

/** What a template can contain, as `{text}`. */
export const placeholders = [
  'text',
  'state',
  'rule',
  'cluster',
  'target',
  'value',
  'limit',
  'time',
] as const;
export type MessageFields = Readonly<Record<(typeof placeholders)[number], string>>;

export const templateLengthMax = 4_000;
const title = 'EFAK';

/** The request body for each kind of channel, unless the rule has its own. */
export const defaultTemplates: Readonly<Record<WebChannel, string>> = {
  webhook: jsonOf({ title, text: '{text}' }),
  dingtalk: jsonOf({ msgtype: 'markdown', markdown: { title, text: '{text}' } }),
  wechat: jsonOf({ msgtype: 'markdown', markdown: { content: '{text}' } }),
  feishu: jsonOf({ msg_type: 'text', content: { text: '{text}' } }),
};

function jsonOf(body: object): string {
  return JSON.stringify(body, null, 2);
}

/** Returns an error message with the correct form. Returns undefined for a valid template. */
export function problemIn(template: string): Problem | undefined {
  if (templateLengthMax < template.length) {
    return { code: 'templateTooLong', values: { count: template.length, max: templateLengthMax } };
  }
  let unknown: string | undefined;
  try {
    replaceIn(template, (name) => {
      if (!isPlaceholder(name)) unknown ??= name;
      return '';
    });
  } catch (error) {
    if (error instanceof SyntaxError)
      return { code: 'templateNotJson', values: { reason: error.message } };
    throw error;
  }
  const known = placeholders.map((name) => `{${name}}`).join(', ');
  if (!unknown) return undefined;
  return { code: 'noSuchChoice', values: { name: `{${unknown}}`, choices: known } };
}

/** Returns the request body. Values cannot break the JSON, because they only replace text in it. */
export function fillTemplate(template: string, fields: MessageFields): string {
  return replaceIn(template, (name) => (isPlaceholder(name) ? fields[name] : `{${name}}`));
}

/** Throws SyntaxError unless the template is JSON. */
function replaceIn(template: string, textFor: (name: string) => string): string {
  JSON.parse(template);
  // Only strings and white space are rewritten, because parsing rounds large integers.
  return template.replace(
    /("(?:[^"\\]|\\.)*")(\s*:)?|\s+/g,
    (_, quoted?: string, colon?: string) => {
      if (quoted === undefined) return '';
      if (colon !== undefined) return `${quoted}:`;
      const value: string = JSON.parse(quoted);
      return JSON.stringify(value.replace(/\{(\w+)\}/g, (_found, name: string) => textFor(name)));
    },
  );
}

function isPlaceholder(name: string): name is keyof MessageFields {
  return (placeholders as readonly string[]).includes(name);
}
