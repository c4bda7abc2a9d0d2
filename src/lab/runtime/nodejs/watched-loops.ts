import { parser } from '@lezer/javascript';

const typeScript = parser.configure({ dialect: 'ts' });

type SyntaxNode = ReturnType<typeof typeScript.parse>['topNode'];

interface Insertion {
  readonly at: number;
  readonly text: string;
}

/**
 * Puts a call of `__loop` at the start of each loop's body, and one of `__grow` around each value that is added to a
 * collection. Lines keep their numbers. Text with a syntax error is returned unchanged, because the compiler reports it.
 */
export function withWatchedLoops(source: string): string {
  const insertions: Insertion[] = [];
  let isValid = true;
  typeScript.parse(source).iterate({
    enter({ name, node, type }) {
      if (type.isError) isValid = false;
      if (name === 'ArgList') insertions.push(...aroundAddedValue(source, node));
      // An assignment may end a loop's body. Its bracket must close first.
      if (name === 'AssignmentExpression') insertions.unshift(...aroundAssignedValue(source, node));
      if (!/^(For|While|Do)Statement$/.test(name)) return;
      const body = name === 'DoStatement' ? node.firstChild?.nextSibling : node.lastChild;
      if (!body) return;
      insertions.push({ at: body.from, text: '{__loop();' }, { at: body.to, text: '}' });
    },
  });
  if (!isValid) return source;
  insertions.sort((a, b) => a.at - b.at);
  let result = '';
  let copied = 0;
  for (const { at, text } of insertions) {
    result += source.slice(copied, at) + text;
    copied = at;
  }
  return result + source.slice(copied);
}

/** Turns `all.push(x)` into `all.push(__grow(all,x))`. The collection must be a name, because it is evaluated twice. */
function aroundAddedValue(source: string, list: SyntaxNode): readonly Insertion[] {
  const callee = source.slice(list.parent?.from, list.from);
  const [, collection] = /^(?!super\.)([\w$.#]+)\.(?:push|unshift|add|set)$/.exec(callee) ?? [];
  const value = list.getChildren('Expression').at(-1);
  if (collection === undefined || value === undefined || list.getChild('Spread')) return [];
  return around(value, collection);
}

/** Turns `all[i] = x` into `all[i] = __grow(all,x)`. */
function aroundAssignedValue(
  source: string,
  { firstChild: target, lastChild: value }: SyntaxNode,
): readonly Insertion[] {
  if (target === null || value === null) return [];
  const [, collection] =
    /^(?!super\b)([\w$.#]+)\[[^\]]*\]$/.exec(source.slice(target.from, target.to)) ?? [];
  return collection === undefined ? [] : around(value, collection);
}

function around(value: SyntaxNode, collection: string): readonly Insertion[] {
  return [
    { at: value.from, text: `__grow(${collection},` },
    { at: value.to, text: ')' },
  ];
}

/** A program that runs so long without a pause has a loop that never ends, or is about to fill the memory. */
const longestRunMs = 5_000;
/** Reading the clock in every round would slow down short loops. */
const roundsBetweenLooks = 16;

/** What a watched loop calls in each round. Throws when the program has not paused for five seconds. */
export function createLoopWatch(host: {
  readonly nowMs: () => number;
  /** Runs a task in the next turn of the event loop. */
  readonly soon: (task: () => void) => void;
}): () => void {
  let rounds = 0;
  let startedAtMs: number | undefined;
  return () => {
    rounds += 1;
    if (rounds % roundsBetweenLooks !== 0) return;
    const nowMs = host.nowMs();
    if (startedAtMs === undefined) {
      startedAtMs = nowMs;
      host.soon(() => {
        startedAtMs = undefined;
      });
    } else if (longestRunMs < nowMs - startedAtMs) {
      throw new RangeError(
        `this loop has run for ${longestRunMs / 1000} s without a pause, so nothing else got a turn: no message, no timer, no Ctrl-C. Does it ever end? If it needs the time, let it await something now and then.`,
      );
    }
  };
}
