// What the converter knows about calls of Kafka Streams beyond their types.
import { library } from '../library/library.ts';
import { parameterList } from '../library/signature.ts';
import { agree, inJava, type Type, typeOf } from '../library/types.ts';
import { Problem } from '../problems.ts';
import { isAddedMember, isRemovedMethod } from '../rules/kafka-4.ts';
import type { Node } from '../syntax/node.ts';
import type { Scope } from './scope.ts';
import { isFunction } from './shapes.ts';
import type { Value } from './value.ts';

/** The range of a method's arguments that names topics. */
const topicArguments: Readonly<Record<string, readonly [start: number, end?: number]>> = {
  'StreamsBuilder.stream': [0, 1],
  'StreamsBuilder.table': [0, 1],
  'StreamsBuilder.globalTable': [0, 1],
  'KStream.to': [0, 1],
  'KStream.through': [0, 1],
  'Topology.addSource': [1],
  'Topology.addSink': [1, 2],
};

export function noteTopics(method: string, args: readonly Value[], { program }: Scope): void {
  const [start, end] = topicArguments[method] ?? [0, 0];
  for (const { constant = '' } of args.slice(start, end)) {
    if (/^\w[\w.-]{0,248}$/.test(constant)) program.topics.add(constant);
  }
}

const defaultSerdes = ['key', 'value'].map(
  (part) =>
    new RegExp(
      String.raw`^[\t \w.("]*${part}.serde(?:_class_config|"),\s*Serdes\.(String|Integer|Long|Double)`,
      'im',
    ),
);

/**
 * Completes the type of a source without `Consumed`. Refuses a type that the default serde does not read:
 * Java would throw ClassCastException, and JavaScript would compute with the wrong values.
 */
export function typeOfSource(source: Node, { name, args }: Type, { program }: Scope): Type {
  const checked = args.map((declared, i) => {
    if (['?', 'Object'].includes(declared.name)) return typeOf('Object');
    // The program cannot compute with a Void, so any serde will do.
    if (declared.name === 'Void') return declared;
    const actual = defaultSerdes[i]?.exec(program.root.text)?.[1] ?? declared.name;
    if (actual !== declared.name) throw wrongDefaultSerde(source, args, actual);
    return declared;
  });
  return typeOf(name, ...checked);
}

/** By type: the serdes that JavaScript would let write it, though Java does not. */
const lookalikes: Readonly<Record<string, readonly string[]>> = {
  Character: ['String'],
  Integer: ['Long', 'Double'],
  Long: ['Integer', 'Double'],
  Double: ['Integer', 'Long'],
};

/** Refuses a call that writes a type for which the program has only a lookalike's serde. */
export function checkSerdes(
  method: string,
  [result, owner, ...args]: readonly [Value, Value, ...Value[]],
  { program }: Scope,
): void {
  const { text } = program.root;
  if (method === 'keyValueStoreBuilder') program.stores.built.push(...result.type.args);
  if (method === 'getStateStore') program.stores.used.push(result);
  const goesToSink = method === 'forward' && text.match(/\.addProcessor\(/g)?.length === 1;
  const usesDefaults =
    /^K(Stream|Table|Grouped)/.test(owner.type.name) &&
    /^(to|groupBy(Key)?|repartition|aggregate)$/.test(method) &&
    !args.some(({ node }) => /\bwith(\w+Serde)?\(|Serde\(/.test(node.text));
  if (!goesToSink && !usesDefaults) return;
  const hasSerde = (name: string) =>
    new RegExp(`Serdes\\.${name}|Serde<${name}>|${name}Serializer`).test(text);
  for (const [i, { name }] of (result.type.name === 'void' ? owner : result).type.args.entries()) {
    const byDefault = defaultSerdes[i]?.exec(text)?.[1] ?? 'String';
    const isMistaken = lookalikes[name]?.some((other) =>
      goesToSink ? hasSerde(other) : other === byDefault,
    );
    // `count` brings its own serde.
    const isCount = name === 'Long' && text.includes('.count(');
    if (isMistaken && !isCount && !hasSerde(name))
      (result.node.find('MethodName') ?? result.node).refuse('missingSerde', name);
  }
}

/** Notes what each processor forwards, and refuses a sink whose serializer is for a lookalike of that. */
export function checkSink(method: string, [name, ...args]: readonly Value[], scope: Scope): void {
  const { forwarded, root } = scope.program;
  const keyOf = ({ constant, code }: Value): string => constant ?? code;
  if (method === 'Topology.addProcessor' && name && args[0])
    forwarded.set(keyOf(name), outputOf(args[0], scope));
  if (method !== 'Topology.addSink') return;
  const rest = args.slice(1);
  const serializers = rest.filter(({ type }) => type.name !== 'String');
  for (const [i, output] of rest.flatMap((each) => [
    ...(forwarded.get(keyOf(each)) ?? []).entries(),
  ])) {
    const serializer = serializers[i];
    const written = serializer
      ? scope.classes.viewAs(serializer.type, 'Serializer')?.args[0]?.name
      : defaultSerdes[i]?.exec(root.text)?.[1];
    if (lookalikes[output.name]?.includes(written ?? ''))
      (serializer ?? name)?.node.refuse('missingSerde', output.name);
  }
}

/** Returns the types of the keys and values that a supplier's processors forward, or none if they are unknown. */
function outputOf({ node, type }: Value, { classes }: Scope): readonly Type[] {
  const body = node.is('LambdaExpression') ? node.at(-1) : node;
  const created = body.is('ObjectCreationExpression')
    ? classes.read(body.type)
    : typeOf(/(\w+)::new$/.exec(body.text)?.[1] ?? 'Object');
  const declared =
    classes.viewAs(created, 'Processor') ?? classes.viewAs(type, 'ProcessorSupplier');
  return declared?.args.slice(2) ?? [];
}

/** Refuses each store that a processor declares with other types than all builders have. */
export function wrongStores(scope: Scope): readonly string[] {
  const { stores, root, problems } = scope.program;
  if (stores.built.length === 0 || problems.length > 0 || /Materialized\s*\./.test(root.text))
    return [];
  return stores.used
    .filter(
      ({ type }) =>
        type.name === 'KeyValueStore' && !stores.built.some((each) => agree(each, type)),
    )
    .map(({ node, type }) => scope.attempt(node, () => node.refuse('missingSerde', inJava(type))));
}

function wrongDefaultSerde(source: Node, declared: readonly Type[], actual: string): Problem {
  const problem = new Problem('defaultSerde', source, actual);
  if (!declared.every(({ name }) => library.has(`${name}Serde`))) return problem;
  const serdes = declared
    .map(({ name }) => (name === 'Void' ? 'null' : `Serdes.${name}()`))
    .join(', ');
  const end = { from: source.to - 1, to: source.to - 1 };
  return problem.repairedBy(end, `, org.apache.kafka.streams.kstream.Consumed.with(${serdes})`);
}

/** Warns of a deprecated method, and names the overload that has replaced it. */
export function deprecatedMethod(
  call: Node,
  owner: Type,
  name: string,
  { classes }: Scope,
): Problem {
  const problem = new Problem(
    'deprecated',
    call.find('MethodName') ?? call,
    `${owner.name}.${name}`,
  );
  if (isRemovedMethod(owner.name, name)) problem.add('removed');
  const successor = classes
    .membersOf(owner, name)
    .find(({ isDeprecated, leastArgs }) => !isDeprecated && leastArgs === call.args.length);
  // A lambda's type has no name that would tell the two overloads apart.
  return successor?.parameters.every((each) => !classes.signatureOf(each))
    ? problem.add('successor', name + parameterList(successor))
    : problem;
}

/** Explains a call that the library lacks, with a repair for the well-known cases. */
export function unknownMethod(call: Node, owner: Type, name: string, { classes }: Scope): Problem {
  const method = `${owner.name}.${name}`;
  const place = call.find('MethodName') ?? call;
  if (method === 'KStream.groupByKey' && call.args.some(isFunction))
    return new Problem('groupByKey', place).repairedBy(place, 'groupBy');
  const spelling = place.text === name && classes.spellingOf(owner, name);
  if (spelling) return new Problem('spelling', place, spelling).repairedBy(place, spelling);
  // A method reference does not say how many arguments it takes.
  const counts = call.is('MethodReference') ? [0, 1, 2] : [call.args.length];
  const subject = name === 'new' ? `new ${owner.name}` : method;
  if (counts.some((count) => classes.onlyRuns(owner, name, count)))
    return new Problem('onlyRuns', place, subject);
  if (counts.some((count) => isAddedMember(owner.name, `${name}/${count}`)))
    return new Problem('ofKafka4', place, subject);
  if (counts.some((count) => classes.mayLack(owner, `${name}/${count}`)))
    return new Problem('unknownMethod', place, subject);
  const overload = classes
    .membersOf(owner, name)
    .filter(({ isField }) => !isField)
    .sort((a, b) => Number(a.isDeprecated) - Number(b.isDeprecated))[0];
  if (overload) return new Problem('wrongArguments', place, subject + parameterList(overload));
  if (owner.name === 'KTable' && classes.memberNamesOf(typeOf('KStream')).includes(name))
    return new Problem('notOfTable', place, name);
  return new Problem('cannotFind', place, `${subject}(${call.args.length > 0 ? '…' : ''})`);
}
