import { stringify } from 'lossless-json';
import protobuf from 'protobufjs';
import descriptor from 'protobufjs/google/protobuf/descriptor.json' with { type: 'json' };
import type { PayloadDecoder, SchemaSource } from '../../monitor/records/schema-registry.ts';
import { shortestFloat } from '../../monitor/records/shortest-float.ts';
import { builtInFile } from './protobuf-built-ins.ts';

const indexesMax = 32;
const conversion = { longs: BigInt, enums: String, bytes: String, defaults: true, json: true };

/** Returns a decoder for JSON with the schema's own field names, all digits of numbers, and bytes as Base64. */
export function protobufDecoder({ text, references }: SchemaSource): PayloadDecoder {
  const root = rootOf({ text, references });
  // The indexes count only the messages of this file, but others may share its package.
  const own = protobuf.parse(text, { keepCase: true });
  const file = own.root.define(own.package ?? []);
  return (payload) => {
    const reader = protobuf.Reader.create(payload);
    const named = messageAt(file, reader);
    // The serializer of kafkajs writes no indexes.
    const declared = named ?? messagesIn(file)[0];
    if (declared === undefined) throw new TypeError('the schema has no message');
    const type = root.lookupType(declared.fullName);
    const message = type.decode(named === undefined ? payload : payload.subarray(reader.pos));
    const plain = type.toObject(message, conversion as protobuf.IConversionOptions);
    return stringify(withShortFloats(type, plain)) ?? 'null';
  };
}

function rootOf({ text, references }: Omit<SchemaSource, 'type'>): protobuf.Root {
  const root = new protobuf.Root();
  const imports = new Set<string>();
  const add = (file: string) => {
    for (const name of protobuf.parse(file, root, { keepCase: true }).imports ?? [])
      if (!references.has(name)) imports.add(name);
  };
  for (const file of [...references.values(), text]) add(file);
  // Registries do not store the well-known types. The loop also visits the imports of these.
  for (const name of imports) {
    add(builtInFile(name) ?? '');
    const known =
      name === 'google/protobuf/descriptor.proto' ? descriptor : protobuf.common.get(name);
    if (known?.nested !== undefined)
      root.addJSON(known.nested as Record<string, protobuf.AnyNestedObject>);
  }
  root.resolveAll();
  return root;
}

function withShortFloats(type: protobuf.Type, message: Record<string, unknown>): object {
  for (const field of type.fieldsArray) {
    const value = message[field.name];
    if (!value) continue;
    if (field.repeated || field.map) {
      const items = value as typeof message;
      for (const key of Object.keys(items)) items[key] = shortened(field, items[key]);
    } else message[field.name] = shortened(field, value);
  }
  return message;
}

function shortened({ type, resolvedType }: protobuf.Field, value: unknown): unknown {
  if (type === 'float' && typeof value === 'number') return shortestFloat(value);
  if (!(resolvedType instanceof protobuf.Type && value)) return value;
  return withShortFloats(resolvedType, value as Record<string, unknown>);
}

/** Reads the path to the message: a count and that many indexes, as zigzag varints. The count 0 means the first message. */
function messageAt(
  file: protobuf.NamespaceBase,
  reader: protobuf.Reader,
): protobuf.Type | undefined {
  const next = () => (reader.pos < reader.len ? reader.sint32() : -1);
  const count = next();
  if (count < 0 || indexesMax < count) return undefined;
  let found = messagesIn(file)[count === 0 ? 0 : next()];
  for (let left = count - 1; 0 < left && found !== undefined; left -= 1)
    found = messagesIn(found)[next()];
  return found;
}

function messagesIn({ nestedArray }: protobuf.NamespaceBase): readonly protobuf.Type[] {
  return nestedArray.filter((each) => each instanceof protobuf.Type);
}
