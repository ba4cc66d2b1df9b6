/**
 * The binary form of an object: a mask of the fields that differ from their defaults, then those fields in order.
 *
 * The mask is an unsigned integer of 7 bits a byte, so a description that has grown still reads what was written
 * before. A mask bit without a field means that a newer version wrote the object; that is an error, never a guess.
 */
import type { BatchWriter } from '../codec/batch-writer.js';
import type { Key } from '../key.js';
import type { AnyObjectSchema, FieldKind, NamedField, Variants } from './description.js';
import { differsFromDefault } from './field.js';
import { fieldOfValue, generated } from './generated.js';

/** Writes a value of one kind. Only values that TypeScript has checked get here. */
type WriteValue = (writer: BatchWriter, value: unknown) => void;

function writerOf(kind: FieldKind): WriteValue {
  switch (kind.name) {
    case 'string':
      return (writer, value) => writer.writeString(value as string);
    case 'document':
      return (writer, value) => writer.writeJson(value as string, true);
    case 'jsonText':
      return (writer, value) => writer.writeJson(value as string, false);
    case 'identifier':
      return (writer, value) => writer.writeIdentifier(value as string);
    case 'int':
    case 'long':
    case 'keyOrCount':
      return (writer, value) => writer.writeSigned(value as number);
    case 'key':
      return (writer, value) => writer.writeKey(value as Key);
    case 'boolean':
      return (writer, value) => writer.writeByte(value === true ? 1 : 0);
    case 'bytes':
      return (writer, value) => writer.writeBytes(value as Uint8Array);
    case 'enumeration':
      return enumerationWriter(kind.names);
    case 'list':
      return listWriter(writerOf(kind.element));
    case 'object':
      return (writer, value) => kind.schema.encode(writer, value as never);
    case 'variant':
      return variantWriter(kind.variants);
  }
}

function enumerationWriter(names: readonly string[]): WriteValue {
  const numbers = new Map<unknown, number>(names.map((name, number) => [name, number]));
  return (writer, value) => {
    const number = numbers.get(value);
    if (number === undefined)
      throw new TypeError(`Expected one of ${names.join(', ')}, but was ${String(value)}`);
    writer.writeUnsigned(number);
  };
}

function listWriter(writeElement: WriteValue): WriteValue {
  return (writer, value) => {
    const list = value as readonly unknown[];
    writer.writeUnsigned(list.length);
    for (const element of list) writeElement(writer, element);
  };
}

/** Variants are numbered in their order. Null is the default, so it is never written. */
function variantWriter(variants: Variants): WriteValue {
  const types = Object.keys(variants);
  return (writer, value) => {
    const variant = value as { readonly type: string; readonly value: never };
    const schema: AnyObjectSchema | undefined = variants[variant.type];
    if (schema === undefined)
      throw new TypeError(`Expected one of ${types.join(', ')}, but was ${variant.type}`);
    writer.writeByte(types.indexOf(variant.type));
    schema.encode(writer, variant.value);
  };
}

/** Writes objects with these fields. */
export function objectWriter(fields: readonly NamedField[]): (writer: BatchWriter, value: object) => void {
  const maskBytes = Math.max(1, Math.ceil(fields.length / 7));
  const scope: Record<string, unknown> = { writeMask };
  const steps = fields.map(([name, description], index) => {
    scope[`write${index}`] = writerOf(description.kind);
    scope[`default${index}`] = description.defaultValue;
    const field = fieldOfValue(name);
    const differs = differsFromDefault(description, field, `default${index}`);
    return `if (${differs}) { write${index}(writer, ${field}); mask |= ${1 << index}; }`;
  });
  return generated(
    `function encode(writer, value) {
      const offset = writer.reserve(${maskBytes});
      let mask = 0;
      ${steps.join('\n')}
      writeMask(writer, offset, ${maskBytes}, mask);
    }`,
    scope,
  );
}

function writeMask(writer: BatchWriter, offset: number, byteLength: number, mask: number): void {
  const last = byteLength - 1;
  for (let i = 0; i < last; i++) writer.setByte(offset + i, ((mask >>> (7 * i)) & 0x7f) | 0x80);
  writer.setByte(offset + last, mask >>> (7 * last));
}
