import { z } from 'zod';
import { nearestName, unknownName } from '../../base/nearest-name.ts';

export type KeyPath = readonly PropertyKey[];

export interface Mistake {
  readonly path: KeyPath;
  readonly message: string;
  /** The key that a misspelled one most likely stands for. */
  readonly meant?: string | undefined;
}

type Issue = z.core.$ZodIssue;
type JsonSchema = z.core.JSONSchema.JSONSchema;

/** Returns the mistakes, with the unknown keys first. The error must come with `reportInput`. */
export function mistakesOf(error: z.ZodError, schema: z.ZodType): readonly Mistake[] {
  const issues = error.issues.flatMap(ofNearestChoice);
  const unknown = issues.filter((issue) => issue.code === 'unrecognized_keys');
  // A misspelled key is also a missing one.
  const isConsequence = ({ path, input }: Issue): boolean =>
    unknown.some(
      (each) => each.path.join() === (input === undefined ? path.slice(0, -1) : path).join(),
    );
  const mistakes = [
    ...unknown.flatMap(({ path, keys }) => keys.map((key) => unknownKey(schema, path, key))),
    ...issues.flatMap((issue) =>
      isConsequence(issue) ? [] : { path: issue.path, message: messageOf(issue, schema) },
    ),
  ];
  return mistakes.length > 0 ? mistakes : [{ path: [], message: error.message }];
}

function unknownKey(schema: z.ZodType, path: KeyPath, key: string): Mistake {
  if (/\s/.test(key)) return { path, message: colonAdvice };
  const known = knownKeys(schema, path);
  const at = [...path, key];
  if (known.includes(key))
    return { path: at, message: 'cannot be combined with the other keys here' };
  return { path: at, message: unknownName('key', key, known), meant: nearestName(key, known) };
}

function knownKeys(schema: z.ZodType, path: KeyPath): readonly string[] {
  return [
    ...new Set(keysAt(z.toJSONSchema(schema, { io: 'input', unrepresentable: 'any' }), path)),
  ];
}

const colonAdvice = 'expected a string. Quote a string that contains a colon.';

function messageOf(issue: Issue, schema: z.ZodType): string {
  const { input } = issue;
  if (issue.code === 'invalid_key') return issue.issues[0]?.message ?? issue.message;
  if (input === undefined) return 'this key is missing';
  if (issue.code === 'invalid_value')
    return unknownName('value', String(input), issue.values.map(String));
  if (issue.code !== 'invalid_type') return issue.message;
  if (
    issue.expected === 'string' &&
    input?.constructor === Object &&
    Object.keys(input).length === 1
  )
    return colonAdvice;
  // YAML has already changed a value such as 012345, so the message does not repeat it.
  if (issue.expected === 'string' && ['number', 'boolean'].includes(typeof input))
    return `expected a string, found a ${typeof input}. Put the value in quotes.`;
  const keys = issue.expected === 'object' ? knownKeys(schema, issue.path) : [];
  return `expected ${issue.expected}, found ${JSON.stringify(input)}${keys.length > 0 ? `. Its keys: ${keys.join(', ')}` : ''}`;
}

/** Replaces the issue of a union by those of the choice that the author most likely meant. */
function ofNearestChoice(issue: Issue): readonly Issue[] {
  if (issue.code !== 'invalid_union') return [issue];
  const distance = (issues: readonly Issue[]) =>
    issues.reduce((sum, each) => {
      if (each.path.length > 0 || each.code === 'custom') return sum + 1;
      return sum + (each.code === 'unrecognized_keys' ? 10 * each.keys.length : 1000);
    }, 0);
  const choices = issue.errors
    .map((issues) => issues.flatMap(ofNearestChoice))
    .sort((a, b) => distance(a) - distance(b));
  const [nearest = []] = choices;
  const tied = choices.filter((issues) => distance(issues) === distance(nearest));
  const keys = new Set(tied.flatMap(onlyMissingKey));
  if (keys.size > 1) {
    const message = `needs one of these keys: ${[...keys].join(', ')}`;
    return [{ code: 'custom', path: issue.path, input: issue.input, message }];
  }
  return nearest.map((each) => ({ ...each, path: [...issue.path, ...each.path] }));
}

function onlyMissingKey([issue, ...others]: readonly Issue[]): readonly PropertyKey[] {
  return issue?.path.length === 1 && issue.input === undefined && others.length === 0
    ? issue.path
    : [];
}

function keysAt(schema: unknown, path: KeyPath): readonly string[] {
  if (typeof schema !== 'object') return [];
  const { anyOf, properties = {}, items, additionalProperties } = schema as JsonSchema;
  if (anyOf !== undefined) return anyOf.flatMap((choice) => keysAt(choice, path));
  const [key, ...rest] = path;
  if (key === undefined) return Object.keys(properties);
  return keysAt(properties[String(key)] ?? items ?? additionalProperties, rest);
}
