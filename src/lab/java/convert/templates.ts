import { InexactError } from '../jdk/exceptions.ts';
import { pattern } from '../jdk/matcher.ts';
import { boxed, isPrimitive, typeOf, unknown } from '../library/types.ts';
import { binaryNameOf, classAround } from './class-names.ts';
import { box, castTo, notNull, paddingOf } from './coercions.ts';
import { asString, printable } from './printing.ts';
import type { Scope } from './scope.ts';
import { datePattern, timePattern } from './time-patterns.ts';
import { computed, stringLiteral, type Value } from './value.ts';

/** What `$1:name` does to an argument. A filter refuses a value that would behave differently. */
const filters: Readonly<Record<string, (value: Value, scope: Scope) => Value>> = {
  notNull,
  printable,
  string: asString,
  // `toString`, which throws for null.
  ownText: (value, scope) => asString(notNull(value), scope),
  // The name of the class around the call.
  caller: ({ node }) => stringLiteral(node, binaryNameOf(classAround(node) ?? node)),
  int: (value) => castTo(typeOf('int'), value),
  // The elements of any array, each as an object.
  boxes(value) {
    const { node, type, code } = value;
    const [item = unknown] = type.args;
    if (!isPrimitive(item)) return value;
    const each = box(computed(node, item, item.name === 'byte' ? '(it << 24 >> 24)' : 'it')).code;
    return {
      ...value,
      type: typeOf('Array', boxed(item)),
      code: `((items) => items && Array.from(items, (it) => ${each}))(${code})`,
    };
  },
  // The value that a copy of this array is padded with.
  padding: ({ node, type }) => computed(node, unknown, paddingOf(type.args[0] ?? unknown)),
  sortable(value, { classes }) {
    const [item = unknown] = value.type.args;
    const hasOrder =
      classes.membersOf(item, 'compareTo').length > 0 || ['?', 'Object'].includes(item.name);
    return hasOrder ? value : value.node.refuse('wrongType', 'Comparable');
  },
  pattern: regExp,
  decimalPattern: (value) =>
    /^(#+,(###|##0)|#*0+|#+)(\.(0+#*|#+))?%?$/.test(value.constant ?? '')
      ? value
      : value.node.refuse(value.constant === undefined ? 'patternLiteral' : 'pattern'),
  // Any other format is checked when it is used.
  format(value) {
    const [lacking] =
      /%(\d+\$|<)?[-+ 0,]*([#(][^a-z]*.|\d*(\.\d+)?[gat])/i.exec(
        value.constant?.replaceAll('%%', '') ?? '',
      ) ?? [];
    return lacking ? value.node.refuse('patternPart', lacking) : value;
  },
  datePattern,
  timePattern,
  // The lab has the names of months and days only in English.
  english: (value) => (/^(US|ENGLISH)$/.test(value.constant ?? '') ? value : value.node.refuse()),
  verbatim: ({ node, constant, code }) =>
    constant === undefined
      ? computed(node, 'String', `${code}.split('$').join('$$')`)
      : stringLiteral(node, constant.split('$').join('$$')),
};

/** Fills in a member's template. `values` are the receiver and the arguments. `mark` goes before the call. */
export function fillTemplate(
  template: string,
  values: readonly Value[],
  scope: Scope,
  mark = '',
): Pick<Value, 'code' | 'constant'> {
  const filtered = (value: Value, filter = '') => filters[filter]?.(value, scope) ?? value;
  const [, only, onlyFilter] = /^\$(\d)(?::(\w+))?$/.exec(template) ?? [];
  const passedOn = values[Number(only)];
  if (passedOn) {
    const { code, constant } = filtered(passedOn, onlyFilter);
    return { code, constant };
  }
  const indexes = template.replaceAll('$$', '').match(/(?<=\$)\d+/g) ?? [];
  const rest = values.slice(1 + Math.max(0, ...indexes.map(Number)));
  // The receiver has marks of its own, so a call on it needs the mark again.
  const marked = template.replace(
    /(?<=^(?:await )?(?:Java|Jvm|[\w$]+\$\d+|\$\d(?::\w+)?)|\$0(?::\w+)?\)?)\./g,
    `${mark}.`,
  );
  const needed = rest.length === 0 ? marked.replace(', $*', '') : marked;
  const code = needed.replace(/\$\$|\$(\d+|\*)(?::(\w+))?(\.?)/g, (_, index, filter, dot) => {
    if (index === undefined) return '$';
    const used = index === '*' ? rest : values.slice(Number(index), Number(index) + 1);
    const codes =
      used.map((each) => filtered(each, filter).code).join(', ') ||
      (index === '*' ? '' : 'undefined');
    return /^\d/.test(codes) && index !== '*' ? `(${codes})${dot}` : codes + dot;
  });
  const constant = /^'([^']*)'$/.exec(template)?.[1];
  return { code: constant === undefined ? `(${code})` : code, constant };
}

function regExp({ node, constant, code }: Value): Value {
  const whenRun = computed(node, 'Pattern', `Java.pattern(${code})`);
  try {
    return constant === undefined ? whenRun : computed(node, 'Pattern', `(${pattern(constant)})`);
  } catch (error) {
    const reason = (error as Error).message.replace(/^This lab.*|\n.*/s, '');
    if (error instanceof InexactError) return node.refuse('pattern', reason);
    // The program may expect the exception.
    return node.enclosing('TryStatement') ? whenRun : node.refuse('invalidPattern', reason);
  }
}
