const NAME_LENGTH_MAX = 249;
const legalName = /^[a-zA-Z0-9._-]+$/;

/** Validates a topic name (`Topic.validate`). Returns Kafka's message, or undefined. */
export function topicNameProblem(name: string): string | undefined {
  const problem = namePartProblem(name);
  return problem === undefined ? undefined : `Topic name is invalid: ${problem}`;
}

function namePartProblem(name: string): string | undefined {
  if (name === '') return 'the empty string is not allowed';
  if (name === '.') return "'.' is not allowed";
  if (name === '..') return "'..' is not allowed";
  if (NAME_LENGTH_MAX < name.length) {
    return `the length of '${name}' is longer than the max allowed length ${NAME_LENGTH_MAX}`;
  }
  if (!legalName.test(name)) {
    return `'${name}' contains one or more characters other than ASCII alphanumerics, '.', '_' and '-'`;
  }
  return undefined;
}

/**
 * Returns the name with `_` for each `.`, or undefined if it has neither. Topics with equal keys collide in metric
 * names (`Topic.unifyCollisionChars`).
 */
export function collisionKey(name: string): string | undefined {
  return /[._]/.test(name) ? name.replaceAll('.', '_') : undefined;
}
