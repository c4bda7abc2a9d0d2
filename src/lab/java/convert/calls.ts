// Chooses a method's overload, infers its type arguments, and writes the call.

import type { BoundMember } from '../library/class-path.ts';
import {
  boxed,
  inJava,
  isKnown,
  isPrimitive,
  isSimple,
  isVariable,
  substitute,
  type Type,
  typeOf,
  unknown,
  variablesIn,
} from '../library/types.ts';
import { checkCreation, checkVisible, isInnerClass, notStatic } from '../rules/access.ts';
import { lackedOverloads } from '../rules/unknown-names.ts';
import { Node } from '../syntax/node.ts';
import { allowInForEach, templateAt } from './blocking-calls.ts';
import { asString, assignTo, hashOf, known, notNull } from './coercions.ts';
import { isContextual, superCall } from './contextual-processor.ts';
import { format, logArguments } from './formats.ts';
import { hang } from './layout.ts';
import { implicitReceiver, objectOf, type Receiver, receiver } from './names.ts';
import type { Scope } from './scope.ts';
import { isFunction, takesArguments } from './shapes.ts';
import {
  checkSerdes,
  checkSink,
  deprecatedMethod,
  noteTopics,
  typeOfSource,
  unknownMethod,
} from './streams-calls.ts';
import { fillTemplate, fittingAnyType } from './templates.ts';
import { computed, infix, operand, type Value } from './value.ts';

/** A lambda stays a node until the overload is chosen, which gives its parameters their types. */
type Argument = Node | Value;

interface Call {
  readonly node: Node;
  readonly owner: Receiver;
  readonly name: string;
  readonly args: readonly Argument[];
  readonly expected: Type;
}

/** A hash table whose keys have other hash codes here. At run time, nothing tells 1.0 from 1. */
const hashedOtherwise =
  /^(?:(?:Concurrent)?Hash|Collector<.*, )(?:Map|Set)<(Double|Duration|Instant|Local(?:Date|Time)+|Windowed|JsonNode)\b/;

export function methodCall(node: Node, scope: Scope, expected: Type): Value {
  const { name, args } = node;
  if (node.text === 'getClass()')
    return computed(node, typeOf('ClassOf', unknown), 'this.constructor');
  if (node.at(0).is('super') && isContextual(node.enclosing('ClassBody')?.parent))
    return superCall(node, scope);
  if (node.find('super')) return defaultMethodCall(node, scope, expected);
  const owner = node.at(0).is('MethodName')
    ? implicitReceiver(node, scope, (member) => member.name === name && !member.isField)
    : receiver(node.at(0), scope);
  return invoke(
    { node, name, args, expected, owner: owner ?? scope.classes.refuseName(node, name) },
    scope,
  );
}

/** The default methods of Kafka's interfaces do nothing, or call a simpler method. */
function defaultMethodCall(node: Node, scope: Scope, expected: Type): Value {
  const { name, args } = node;
  if (/^\w+\.super\.(init|close|configure|onNewBatch)\(/.test(node.text))
    return computed(node, 'void', '');
  const owner = objectOf(node.enclosing('ClassBody', 'RecordBody')?.parent, node, scope);
  if (name === 'onPartitionsLost')
    return invoke({ node, owner, name: 'onPartitionsRevoked', args, expected }, scope);
  if (!/^(de)?serialize$/.test(name) || args.length !== 3) node.refuse();
  return invoke({ node, owner, name, args: args.toSpliced(1, 1), expected }, scope);
}

export function invoke(call: Call, scope: Scope): Value {
  const { node, owner, name } = call;
  scope.program.onName?.(name, scope, owner);
  const overloads = overloadsOf(call, scope);
  if (overloads.length === 0) return builtIn(call, scope);
  for (const each of overloads) bindFromContext(each, call, scope);
  // A collector's type depends on the lambda before it.
  const isInOrder = overloads.length === 1 && owner.type.name === 'Collectors';
  const args = call.args.map((arg, i) =>
    arg instanceof Node && !isFunction(arg) && !isInOrder
      ? scope.convert(arg, sharedParameter(overloads, i, arg))
      : arg,
  );
  // A wrong argument is the learner's mistake only if it fits none of Java's overloads either.
  const isOnlyOne = overloads.length === 1 && !fitsLackedOverload(call, args, scope);
  const member = isOnlyOne ? overloads[0] : choose(overloads, args, scope);
  if (member === undefined) throw unknownMethod(node, owner.type, name, scope);
  allowInForEach(member, args, scope);
  const values = passArguments(member, args, scope);
  checkAllowed(call, member, scope);
  noteTopics(`${owner.type.name}.${name}`, values, scope);
  checkSink(`${owner.type.name}.${name}`, values, scope);
  const result = resultOf(call, member, values, scope);
  const place = node.find('MethodName');
  if (place)
    scope.program.onUse?.(place, result.type, { owner: owner.type, member, count: values.length });
  checkSerdes(name, [result, owner, ...values], scope);
  const [, key] = hashedOtherwise.exec(inJava(result.type)) ?? [];
  if (key) node.refuse('order', key);
  return result;
}

function fitsLackedOverload(
  { owner: { type }, name }: Call,
  args: readonly Argument[],
  { classes }: Scope,
): boolean {
  const fits = (parameter: string, arg: Argument | undefined): boolean => {
    const known = classes.classOf(parameter.replace('[]', ''))?.type;
    if (arg === undefined || arg instanceof Node || known === undefined) return true;
    if (parameter.endsWith('[]')) return ['Array', 'null'].includes(arg.type.name);
    return classes.isAssignable(arg.type, substitute(known, new Map()));
  };
  return lackedOverloads(type.name, name).some(
    (parameters) =>
      parameters.length === args.length && parameters.every((each, i) => fits(each, args[i])),
  );
}

function checkAllowed({ node, owner, name }: Call, member: BoundMember, scope: Scope): void {
  const { classes, program } = scope;
  if (owner.isClass && !member.isStatic) throw notStatic(node, name, member.declaration);
  checkVisible(member, node);
  if (member.isDeprecated) program.warnings.push(deprecatedMethod(node, owner.type, name, scope));
  const created = name === 'new' && classes.own.get(owner.type.name)?.declaration;
  if (created) checkCreation(created, node);
  const thrown = member.throws?.map((type) => substitute(type, member.bindings)) ?? [];
  for (const type of thrown.filter(isKnown)) program.exceptions.raise(type, node);
}

/** Java prefers an overload that needs no boxing, and then the most specific one. The library lists that first. */
function choose(
  overloads: readonly BoundMember[],
  args: readonly Argument[],
  scope: Scope,
): BoundMember | undefined {
  const fitting = overloads.filter((each) => accepts(each, args, scope));
  const unboxed = fitting.filter((member) =>
    args.every(
      (arg, i) =>
        arg instanceof Node || isPrimitive(arg.type) === isPrimitive(parameterAt(member, i)),
    ),
  );
  const best = unboxed.length > 0 ? unboxed : fitting;
  const isAsSpecific = (member: BoundMember, other: BoundMember) =>
    args.every((_, i) => scope.classes.isAssignable(expectedAt(member, i), expectedAt(other, i)));
  return best.find(
    (member) => !member.declaration || best.every((other) => isAsSpecific(member, other)),
  );
}

function overloadsOf({ owner, name, args }: Call, scope: Scope): readonly BoundMember[] {
  const members = scope.classes.membersOf(known(owner).type, name);
  const hasShape = (member: BoundMember) => (arg: Argument, i: number) => {
    if (!(arg instanceof Node && isFunction(arg))) return true;
    if (parameterAt(member, i).name === 'OldProcessorSupplier' && !scope.classes.hasOldProcessors)
      return false;
    const signature = scope.classes.signatureOf(expectedAt(member, i));
    return signature !== undefined && takesArguments(arg, signature.length - 1, scope);
  };
  return members
    .filter(
      ({ isField, isStatic, declaration }) =>
        !isField && (isStatic || declaration || !owner.isClass),
    )
    .filter(({ leastArgs, mostArgs }) => leastArgs <= args.length && args.length <= mostArgs)
    .filter((member) => args.every(hasShape(member)));
}

const parameterAt = ({ parameters }: BoundMember, i: number): Type =>
  parameters[i] ?? parameters.at(-1) ?? unknown;
const expectedAt = (member: BoundMember, i: number): Type =>
  substitute(parameterAt(member, i), member.bindings);

function sharedParameter(overloads: readonly BoundMember[], i: number, arg: Node): Type {
  const current = overloads.filter(({ isDeprecated }) => !isDeprecated);
  const types = (current.length > 0 ? current : overloads).map((each) => expectedAt(each, i));
  const [first = unknown] = types;
  if (types.every(({ name }) => name === first.name || name === 'Named')) return first;
  return (
    types.find(({ name }) => arg.text.startsWith(`${name}.`) && name === 'Comparator') ?? unknown
  );
}

/** Binds type variables from `builder.<String, Long>stream(…)`, or from where the result goes. */
function bindFromContext(
  { result, bindings }: BoundMember,
  { node, expected }: Call,
  { classes }: Scope,
): void {
  const open = variablesIn(result).filter(({ name }) => !bindings.has(name));
  const stated = node.find('TypeArguments')?.children.map((each) => classes.read(each)) ?? [];
  for (const [i, variable] of open.entries())
    classes.infer(variable, stated[i] ?? unknown, bindings);
  if (!isPrimitive(expected)) classes.infer(result, expected, bindings);
}

function accepts(member: BoundMember, args: readonly Argument[], { classes }: Scope): boolean {
  return args.every(
    (arg, i) => arg instanceof Node || classes.isAssignable(known(arg).type, expectedAt(member, i)),
  );
}

/** The values of `Map.of("word", word, "count", count)` have only Object in common. */
function widenToObject(member: BoundMember, args: readonly Argument[]): void {
  const types = args.flatMap((arg, i) =>
    arg instanceof Node || parameterAt(member, i).name !== 'V' ? [] : boxed(arg.type).name,
  );
  if (new Set(types).size > 1 && !member.bindings.has('V'))
    member.bindings.set('V', typeOf('Object'));
}

function passArguments(
  member: BoundMember,
  args: readonly Argument[],
  scope: Scope,
): readonly Value[] {
  if (member.name === 'of') widenToObject(member, args);
  const learnFrom = (value: Value, i: number): Value => {
    scope.classes.infer(parameterAt(member, i), value.type, member.bindings);
    return assignTo(expectedAt(member, i), value, scope);
  };
  return args
    .map((arg, i) => (arg instanceof Node ? arg : learnFrom(arg, i)))
    .map((arg, i) =>
      arg instanceof Node ? learnFrom(scope.convert(arg, expectedAt(member, i)), i) : arg,
    );
}

function resultOf(call: Call, member: BoundMember, values: readonly Value[], scope: Scope): Value {
  const { node, owner, name } = call;
  const { result, bindings } = member;
  const template = templateAt(node, member, [owner, ...values], scope);
  const mark = scope.program.layout.mark(node.find('MethodName') ?? node);
  const isSource = owner.type.name === 'StreamsBuilder' && values.length === 1;
  const inferred = substitute(result, bindings);
  const type = isSource ? typeOfSource(node, inferred, scope) : inferred;
  const statesTypes = isSource || (owner.isClass && node.find('TypeArguments') && isKnown(type));
  const typeArguments = statesTypes ? scope.classes.inTypeScript(type).replace(/^\w+/, '') : '';
  const isOfJdk = scope.classes.inTypeScript(owner.type).startsWith('Java.');
  const written =
    template === undefined
      ? {
          code: sameCall(
            call,
            typeArguments +
              argumentList(node, isOfJdk ? values.map(fittingAnyType) : values, scope),
            scope,
          ),
        }
      : fillTemplate(
          template
            .replace('$type', () => scope.classes.inTypeScript(type))
            .replace('$kinds', () => JSON.stringify(type.args.map((each) => each.name))),
          [owner, ...values],
          scope,
          mark,
        );
  const isNeverNull =
    name === 'new' ||
    (!scope.classes.own.has(owner.type.name) && owner.type.name !== 'Fn' && !mayReturnNull(member));
  return {
    ...written,
    ...(name === 'new' && withOuterObject(call, written, scope)),
    node,
    type,
    isNeverNull,
    isReadOnly: false,
    needsAnnotation: needsTarget(member, values.length),
  };
}

/** Hands an inner class the object around it, which its first field then takes. */
function withOuterObject({ node, owner }: Call, { code }: Pick<Value, 'code'>, scope: Scope) {
  const { declaration } = scope.classes.own.get(owner.type.name) ?? {};
  if (!scope.classes.isJvm || !declaration || !isInnerClass(declaration)) return undefined;
  const outer = objectOf(declaration.parent?.parent, node, scope);
  return { code: `(${owner.type.name}.outer$ = ${outer.code}, ${code})`, operator: undefined };
}

/** The library's methods return null only as an element, or where its tables say so. */
function mayReturnNull({ result, isNullable = false }: BoundMember): boolean {
  return isVariable(result) || isNullable;
}

/** Whether the arguments leave a type variable of the result open. */
function needsTarget({ isStatic, name, parameters, result }: BoundMember, count: number): boolean {
  if (result.name === 'Comparator') return true;
  if (!isStatic) return name === 'getStateStore';
  const passed = parameters.slice(0, count).flatMap((each) => inJava(each).split(/\W+/));
  return result.args.some((each) => isVariable(each) && !passed.includes(each.name));
}

function sameCall({ node, owner, name }: Call, args: string, scope: Scope): string {
  if (name === 'new') return `new ${owner.code}${args}`;
  const lineBreak = scope.program.layout.breakBetween(
    owner.node.to,
    node.find('MethodName')?.from ?? 0,
  );
  const link = `${scope.program.layout.mark(node.find('MethodName') ?? node) || lineBreak}.${name}${args}`;
  const continuesChain = lineBreak !== '' || /\n {2}[.})].*$/.test(owner.code);
  return operand(owner) + (continuesChain ? hang(link) : link);
}

function argumentList(node: Node, values: readonly Value[], { program }: Scope): string {
  const start = node.find('ArgumentList')?.from ?? node.to;
  const breaks = values.map((each, i) =>
    program.layout.breakBetween(values[i - 1]?.node.to ?? start, each.node.from),
  );
  const line = values.map(({ code }) => code).join(', ');
  if (breaks.every((each) => each === '') && (line.length <= 64 || line.includes('\n')))
    return `(${line})`;
  return `(${hang(values.map(({ code }, i) => `${breaks[i] || '\n'}${code},`).join(''))}\n)`;
}

/** Converts the methods that all objects have, and those that take a format. */
function builtIn(call: Call, scope: Scope): Value {
  const { node, owner, name } = call;
  const values = () => call.args.map((arg) => (arg instanceof Node ? scope.convert(arg) : arg));
  if (name === 'format' && owner.type.name === 'String') return format(node, values(), scope);
  const isLogger = scope.classes.viewAs(owner.type, 'Logger') !== undefined;
  if (isLogger && ['info', 'warn', 'error'].includes(name))
    return computed(node, 'void', `${owner.code}.${name}(${logArguments(node, values(), scope)})`);
  // SLF4J's default level hides these messages.
  if (isLogger && ['debug', 'trace'].includes(name))
    return computed(node, 'void', `void [${logArguments(node, values(), scope)}]`, 'unary');
  if (name === 'formatted' && owner.type.name === 'String')
    return format(node, [owner, ...values()], scope);
  if (name === 'printf' || (name === 'format' && /^(Standard|PrintWriter)/.test(owner.type.name)))
    return invoke({ ...call, name: 'print', args: [format(node, values(), scope)] }, scope);
  return methodOfObject(call, values, scope);
}

function methodOfObject(call: Call, values: () => readonly Value[], scope: Scope): Value {
  const { node, owner, name } = call;
  const isObject = !owner.isClass && !isPrimitive(owner.type);
  switch (isObject && `${name}/${call.args.length}`) {
    case 'toString/0':
      return asString(notNull(owner), scope);
    case 'hashCode/0':
      return hashOf(notNull(owner));
    case 'equals/1':
      return equals(notNull(owner), known(values()[0] ?? owner), scope);
    default:
      if (
        name === 'getClass' &&
        (owner.type.name === 'Object' || scope.classes.own.has(owner.type.name))
      )
        return computed(node, typeOf('ClassOf', unknown), `${operand(owner)}!.constructor`);
      throw unknownMethod(node, owner.type, name, scope);
  }
}

function equals(owner: Value, other: Value, scope: Scope): Value {
  const { node, type } = owner;
  const types = [type, other.type].map(({ name }) => name);
  if (types.includes('Object') && types.includes('String'))
    return infix(owner, '===', other, 'boolean');
  if (types.includes('Object')) node.refuse('equality', 'Object');
  // JavaScript would find a Long equal to an Integer.
  const otherType = boxed(other.type);
  const areRelated =
    scope.classes.isAssignable(type, otherType) || scope.classes.isAssignable(otherType, type);
  if (!areRelated && isSimple(type))
    other.node.refuse('neverEqual', `${inJava(type)}, ${inJava(otherType)}`);
  // Other classes may be equal all the same, as two kinds of list are.
  if (!areRelated) other.node.refuse();
  return isSimple(type)
    ? infix(owner, '===', other, 'boolean')
    : computed(node, 'boolean', `Java.equals(${owner.code}, ${other.code})`);
}
