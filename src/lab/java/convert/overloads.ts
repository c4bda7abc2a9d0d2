// Chooses a method's overload, and infers its type arguments.
import type { BoundMember } from '../library/library.ts';
import {
  boxed,
  isKnown,
  isPrimitive,
  isVariable,
  substitute,
  type Type,
  unknown,
  variablesIn,
} from '../library/types.ts';
import { hasSameParameters, isVirtual } from '../rules/overrides.ts';
import { lackedOverloads } from '../rules/unknown-names.ts';
import { Node } from '../syntax/node.ts';
import { assignTo, known } from './coercions.ts';
import type { Receiver } from './names.ts';
import type { Scope } from './scope.ts';
import { isFunction, suitsResult, takesArguments } from './shapes.ts';
import type { Value } from './value.ts';

/** A lambda stays a node until the overload is chosen, which gives its parameters their types. */
export type Argument = Node | Value;

export interface Call {
  readonly node: Node;
  readonly owner: Receiver;
  readonly name: string;
  readonly args: readonly Argument[];
  readonly expected: Type;
}

/** An overload, and whether the call passes its last array as single values. */
export interface Candidate extends BoundMember {
  readonly isSpread?: boolean;
}

export function parameterAt({ parameters, isSpread }: Candidate, i: number): Type {
  const type = parameters[i] ?? parameters.at(-1) ?? unknown;
  return isSpread && i >= parameters.length - 1 ? (type.args[0] ?? unknown) : type;
}

export const expectedAt = (member: Candidate, i: number): Type =>
  substitute(parameterAt(member, i), member.bindings);

/** A generic class that is created without `<>` is raw, so its constructors take any type arguments. */
function erasedIfRaw(member: BoundMember, { node, owner, name }: Call): BoundMember {
  const isRaw =
    name === 'new' &&
    member.declaration &&
    owner.type.args.length > 0 &&
    node.is('ObjectCreationExpression') &&
    !node.type.is('GenericType');
  const erased = (type: Type): Type =>
    /^(Array|Fn)$/.test(type.name) ? type : { ...type, args: type.args.map(() => unknown) };
  return isRaw ? { ...member, parameters: member.parameters.map(erased) } : member;
}

export function overloadsOf(call: Call, scope: Scope): readonly Candidate[] {
  const { owner, name, args } = call;
  const { classes } = scope;
  const methods = classes
    .membersOf(known(owner).type, name)
    .filter(
      ({ isField, isStatic, declaration }) =>
        !isField && (isStatic || declaration || !owner.isClass),
    )
    .map((member) => erasedIfRaw(member, call));
  const isHidden = (member: BoundMember, at: number) =>
    methods
      .slice(0, at)
      .some(
        (other) =>
          other.declaration &&
          other.owner !== member.owner &&
          (isVirtual(other) || other.isStatic) &&
          hasSameParameters(other, member),
      );
  const hasShape = (member: Candidate, isStrict: boolean) => (arg: Argument, at: number) =>
    !(arg instanceof Node && isFunction(arg)) ||
    suitsParameter(arg, { member, at, isStrict }, scope);
  const candidates = methods
    .filter(
      (member, at) =>
        member.leastArgs <= args.length && args.length <= member.mostArgs && !isHidden(member, at),
    )
    .flatMap((member): readonly Candidate[] => {
      if (!member.declaration || member.mostArgs === member.parameters.length) return [member];
      const spread = { ...member, isSpread: true, bindings: new Map(member.bindings) };
      return args.length === member.parameters.length ? [member, spread] : [spread];
    })
    .filter((member) => args.every(hasShape(member, false)));
  const strict = candidates.filter((member) => args.every(hasShape(member, true)));
  return strict.length > 0 ? strict : candidates;
}

/** With `isStrict`, a lambda's body must also suit the result. */
function suitsParameter(
  lambda: Node,
  { member, at, isStrict }: { member: Candidate; at: number; isStrict: boolean },
  scope: Scope,
): boolean {
  const [declared, expected] = [parameterAt(member, at), expectedAt(member, at)];
  if (declared.name === 'OldProcessorSupplier' && !scope.classes.hasOldProcessors) return false;
  // Where the result goes may still tell this type.
  if (isVariable(declared) && expected.name === '?') return true;
  const signature = scope.classes.signatureOf(expected);
  if (signature === undefined || !takesArguments(lambda, signature.length - 1, scope)) return false;
  return !isStrict || suitsResult(lambda, signature.at(-1)?.name !== 'void', scope);
}

export function sharedParameter(overloads: readonly Candidate[], i: number, arg: Node): Type {
  const current = overloads.filter(({ isDeprecated }) => !isDeprecated);
  const types = (current.length > 0 ? current : overloads).map((each) => expectedAt(each, i));
  const [first = unknown] = types;
  if (types.every(({ name }) => name === first.name || name === 'Named')) return first;
  return (
    types.find(({ name }) => arg.text.startsWith(`${name}.`) && name === 'Comparator') ?? unknown
  );
}

/** Binds type variables from `builder.<String, Long>stream(…)`, or from where the result goes. */
export function bindFromContext(
  { result, bindings, variables }: BoundMember,
  { node, expected }: Call,
  { classes }: Scope,
): void {
  const open = (variables ?? variablesIn(result)).filter(
    (each) => !isKnown(substitute(each, bindings)),
  );
  const stated = node.find('TypeArguments')?.children.map((each) => classes.read(each)) ?? [];
  for (const [i, variable] of open.entries())
    classes.infer(variable, stated[i] ?? unknown, bindings);
  // A result that is only a variable may be of a narrower type, which its arguments tell.
  const isTold =
    isVariable(result) && node.args.length > 0 && node.args.every((each) => !isFunction(each));
  if (!isPrimitive(expected) && !isTold) classes.infer(result, expected, bindings);
}

/** An `int[]` is no `T[]`, so `List.of(numbers)` has one element. */
const isArrayOf = ({ name, args }: Type, isItem: (type: Type) => boolean): boolean =>
  name === 'Array' && args.some(isItem);

/** Java prefers an overload that needs no boxing, then one that needs no array, and then the most specific one. */
export function choose(
  overloads: readonly Candidate[],
  args: readonly Argument[],
  { classes }: Scope,
): Candidate | undefined {
  const fitting = overloads.filter((member) =>
    args.every(
      (arg, i) =>
        arg instanceof Node ||
        (classes.isAssignable(arg.type, expectedAt(member, i)) &&
          !(isArrayOf(arg.type, isPrimitive) && isArrayOf(parameterAt(member, i), isVariable))),
    ),
  );
  const fixed = fitting.filter(({ isSpread }) => !isSpread);
  const needsNoBoxing = (member: Candidate) =>
    args.every(
      (arg, i) =>
        arg instanceof Node || isPrimitive(arg.type) === isPrimitive(parameterAt(member, i)),
    );
  const best =
    [fixed.filter(needsNoBoxing), fixed, fitting.filter(needsNoBoxing), fitting].find(
      ({ length }) => length > 0,
    ) ?? [];
  const isAsSpecific = (member: Candidate, other: Candidate) =>
    args.every((arg, i) => {
      const [own, others] = [expectedAt(member, i), expectedAt(other, i)];
      return (
        arg instanceof Node ||
        (classes.isAssignable(own, others) &&
          (own.name !== '?' || others.name === '?' || others.name === 'Object'))
      );
    });
  // The tables list the most specific one first.
  return (
    best.find(
      (member) => !member.declaration || best.every((other) => isAsSpecific(member, other)),
    ) ?? best[0]
  );
}

/** A wrong argument is the learner's mistake only if it fits none of Java's overloads either. */
export function fitsLackedOverload(
  { owner: { type }, name }: Call,
  args: readonly Argument[],
  { classes }: Scope,
): boolean {
  const fits = (parameter: string, arg: Argument | undefined): boolean => {
    const pattern = classes.classOf(parameter.replace('[]', ''))?.type;
    if (arg === undefined || arg instanceof Node || pattern === undefined) return true;
    if (parameter.endsWith('[]')) return ['Array', 'null'].includes(arg.type.name);
    return classes.isAssignable(arg.type, substitute(pattern, new Map()));
  };
  return lackedOverloads(type.name, name).some(
    (parameters) =>
      parameters.length === args.length && parameters.every((each, i) => fits(each, args[i])),
  );
}

/** Converts the arguments to their parameters. The values come first, because they tell the lambdas their types. */
export function passArguments(
  member: Candidate,
  args: readonly Argument[],
  scope: Scope,
): readonly Value[] {
  const { classes } = scope;
  const { bindings } = member;
  const open = new Set(
    member.parameters
      .flatMap(variablesIn)
      .filter((each) => !isKnown(substitute(each, bindings)))
      .map(({ name }) => name),
  );
  const learnFrom = (value: Value, i: number): void => {
    const parameter = parameterAt(member, i);
    const bound = open.has(parameter.name) ? bindings.get(parameter.name) : undefined;
    // The values of `List.of(circle, square)` have only a parent in common.
    if (bound && isKnown(bound) && !classes.isAssignable(value.type, bound))
      bindings.set(parameter.name, classes.commonTypeOf(bound, boxed(value.type)));
    else classes.infer(parameter, value.type, bindings);
  };
  for (const [i, arg] of args.entries()) if (!(arg instanceof Node)) learnFrom(arg, i);
  return args.map((arg, i) => {
    const value = arg instanceof Node ? scope.convert(arg, expectedAt(member, i)) : arg;
    if (arg instanceof Node) learnFrom(value, i);
    // A generic parameter is an Object at run time, so nothing is cast for it.
    const isErased = isVariable(parameterAt(member, i));
    return assignTo(
      expectedAt(member, i),
      isErased ? { ...value, isUnchecked: false } : value,
      scope,
    );
  });
}
