// Finds what a name stands for: a variable, a field or a class.

import type { Member } from '../library/library.ts';
import { substitute } from '../library/types.ts';
import { Problem } from '../problems.ts';
import {
  checkDeclaredBefore,
  checkVisible,
  isInnerClass,
  isReadOnly,
  isStaticIn,
  notStatic,
} from '../rules/access.ts';
import { followVariable } from '../rules/flow.ts';
import { isAddedMember } from '../rules/kafka-4.ts';
import type { Node } from '../syntax/node.ts';
import { baseOf } from './base-classes.ts';
import { known } from './coercions.ts';
import { isCheckedForNull } from './null-checks.ts';
import type { Scope } from './scope.ts';
import { fillTemplate } from './templates.ts';
import { computed, type Value } from './value.ts';

/** What stands before a dot. */
export interface Receiver extends Value {
  readonly isClass?: boolean;
}

export function variable(node: Node, scope: Scope): Value {
  scope.program.onName?.(node.text, scope);
  const found = findVariable(node, scope);
  if (found) return found;
  if (scope.program.latchWaits.some((wait) => wait.at(0).text === node.text))
    node.refuse('latchUse', node.text);
  const problem = scope.classes.unknownName(node, node.text);
  const statement = scope.program.root.children.find(({ to }) => node.from < to);
  if (node.text !== 'builder' || !node.owner?.is('Program') || !statement) throw problem;
  // Fragments in tutorials take their builder for granted.
  throw problem.repairedBy(
    { from: statement.from, to: statement.from },
    'var builder = new StreamsBuilder(); ',
  );
}

function findVariable(node: Node, scope: Scope): Value | undefined {
  const isField = (member: Member) => member.isField && member.name === node.text;
  const home = scope.chain.find(
    (each) => each.variables.has(node.text) || each.self?.declared.members.some(isField),
  );
  const local = home?.variables.get(node.text);
  if (local) return useOf(local, node, scope);
  const owner = implicitReceiver(node, scope, isField);
  return owner && field(owner, node.text, node, scope);
}

function useOf(local: Value, node: Node, scope: Scope): Value {
  const { node: definition } = local;
  scope.program.onUse?.(node, local.type);
  const flow = scope.program.flows.get(definition) ?? followVariable(definition);
  scope.program.flows.set(definition, flow);
  if (flow.earlyReads.has(node)) node.refuse('unassigned', node.text);
  const { parent } = definition;
  const isFinal =
    (parent?.is('VariableDeclarator') ? parent.parent : parent)?.hasModifier('final') === true;
  if (!isFinal && flow.reassignments.size > 0 && definition.owner !== node.owner)
    node.refuse('captured', node.text);
  const isChecked = scope.isFinal(definition) && isCheckedForNull(node);
  return {
    ...local,
    node,
    isNeverNull: local.isNeverNull || isChecked,
    isReadOnly: isFinal && flow.reassignments.has(node),
  };
}

/** Returns the object or class that has a member which the Java names without a dot. */
export function implicitReceiver(
  node: Node,
  scope: Scope,
  isWanted: (member: Member) => boolean,
): Receiver | undefined {
  for (const self of scope.chain.flatMap((each) => each.self ?? [])) {
    const found = receiverIn(self, node, scope, isWanted);
    if (found) return found;
  }
  return staticImport(node, scope, isWanted);
}

function receiverIn(
  { declared: { type, members, declaration }, filled }: NonNullable<Scope['self']>,
  node: Node,
  scope: Scope,
  isWanted: (member: Member) => boolean,
): Receiver | undefined {
  const base = filled?.type ?? baseOf(declaration, scope.classes);
  const inherited = base ? scope.classes.allMembersOf(base) : [];
  const candidates = [...members, ...inherited].filter(isWanted);
  if (filled && candidates.length > 0) return { ...filled, node };
  const isStatic = isStaticIn(declaration, node);
  const member = candidates.find((each) => each.isStatic === isStatic) ?? candidates[0];
  if (member === undefined) return undefined;
  const owner = base && !members.includes(member) ? base : type;
  if (member.isStatic) return { ...computed(node, owner, owner.name), isClass: true };
  if (isStatic) throw notStatic(node, member.name, member.declaration);
  return objectOf(declaration, node, scope);
}

/** Returns the `this` of one of the classes around a node. */
export function objectOf(declaration: Node | undefined, node: Node, scope: Scope): Value {
  const selves = scope.chain.flatMap(({ self }) => (self && !self.filled ? self : []));
  const depth = selves.findIndex(({ declared }) => declared.declaration === declaration);
  const { declared } = selves[depth] ?? node.refuse();
  const between = selves.slice(0, depth).map((each) => each.declared.declaration);
  const [innermost, next] = selves;
  const isAnonymous = depth > 0 && innermost?.declared.declaration?.is('ObjectCreationExpression');
  const inner = between.slice(isAnonymous ? 1 : 0);
  if (!inner.every((each) => scope.classes.isJvm && each && isInnerClass(each))) node.refuse();
  if (isAnonymous && next) next.isCaptured = true;
  const code = (isAnonymous ? 'outer' : 'this') + '.outer$'.repeat(inner.length);
  return computed(node, declared.type, code);
}

function staticImport(
  node: Node,
  scope: Scope,
  isWanted: (member: Member) => boolean,
): Receiver | undefined {
  for (const path of scope.program.staticImports) {
    const [, owner = '', name] = /(.*)\.(.*)/.exec(path) ?? [];
    const member = scope.classes.find(owner, node)?.members.find(isWanted);
    if (member && (name === '*' || name === member.name)) return classNamed(owner, node, scope);
  }
  return undefined;
}

export function classNamed(path: string, node: Node, scope: Scope): Receiver | undefined {
  const type = /^[\w.\s]+$/.test(path) ? scope.classes.find(path, node)?.type : undefined;
  if (type) scope.program.onUse?.(node, type);
  return type && { ...computed(node, substitute(type, new Map()), type.name), isClass: true };
}

/** Before `::`, the parser takes variables and fields for types too. */
export function receiver(node: Node, scope: Scope): Receiver {
  if (node.is('Identifier', 'TypeName'))
    return findVariable(node, scope) ?? classNamed(node.text, node, scope) ?? variable(node, scope);
  if (node.is('FieldAccess', 'ScopedTypeName'))
    return classNamed(node.text, node, scope) ?? fieldAccess(node, scope);
  return scope.convert(node);
}

export function fieldAccess(node: Node, scope: Scope): Value {
  if (node.at(-1).text === 'this')
    return objectOf(scope.classes.find(node.at(0).text, node)?.declaration, node, scope);
  return field(receiver(node.at(0), scope), node.at(-1).text, node, scope);
}

function field(owner: Receiver, name: string, node: Node, scope: Scope): Value {
  scope.program.onName?.(name, scope, owner);
  const members = scope.classes.membersOf(known(owner).type, name);
  const member = members.find(({ isField }) => isField);
  const place = node.children.at(-1) ?? node;
  if (member === undefined) throw unknownField(place, owner, members[0], scope);
  scope.program.onUse?.(place, substitute(member.result, member.bindings));
  if (owner.isClass && !member.isStatic) throw notStatic(node, name, member.declaration);
  checkVisible(member, node);
  if (node.is('Identifier')) checkDeclaredBefore(member, node);
  const filled = fillTemplate(member.template ?? `$0.${name}`, [owner], scope);
  const constant = filled.constant ?? scope.program.constants.get(filled.code);
  return {
    ...filled,
    node,
    constant,
    type: substitute(member.result, member.bindings),
    isNeverNull: constant !== undefined,
    isReadOnly: isReadOnly(member, node),
  };
}

function unknownField(
  place: Node,
  { type }: Receiver,
  method: Member | undefined,
  { classes }: Scope,
): Problem {
  const { text: name, to } = place;
  if (classes.onlyRuns(type, name) && !method)
    return new Problem('onlyRuns', place, `${type.name}.${name}`);
  if (isAddedMember(type.name, name)) return new Problem('ofKafka4', place, `${type.name}.${name}`);
  if (classes.mayLack(type, name) && !method)
    return new Problem('unknownName', place, `${type.name}.${name}`);
  if (method === undefined) return new Problem('cannotFind', place, `${type.name}.${name}`);
  const problem = new Problem('notCalled', place, name);
  return method.leastArgs === 0 ? problem.repairedBy({ from: to, to }, '()') : problem;
}
