/**
 * The binary form of an object: a bit mask (a varint) of the fields that differ from their defaults, then those fields in order.
 * A schema can therefore gain fields and still read old data, while a bit for an unknown field is an error.
 * A mask covers 30 fields. If a later field differs from its default, the 31st bit is set, and the later fields follow in the
 * same form.
 */
import type { BatchWriter } from '../codec/batch-writer.js';
import { FIELDS_PER_MASK, MASK_CONTINUES } from '../codec/wire.js';
import { FEATURE_LEVELS } from '../feature-level.js';
import type { Key } from '../key.js';
import type { AnyObjectSchema, FieldKind, NamedField, Variants } from './description.js';
import { differsFromDefault } from './field.js';
import { fieldOfValue, generated } from './generated.js';

/** Writes a value of one field kind. The value is not validated, because TypeScript has already checked its type. */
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

/**
 * Returns a writer that stores the index of a variant's type and then its object. Null is the default, so it is never written.
 */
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

/** Returns a function that encodes objects with these fields. */
export function objectWriter(fields: readonly NamedField[]): (writer: BatchWriter, value: object) => void {
  const scope: Record<string, unknown> = { writeMask };
  const differs = fields.map(([name, description], index) => {
    scope[`default${index}`] = description.defaultValue;
    return differsFromDefault(description, fieldOfValue(name), `default${index}`);
  });
  const anyDiffersFrom = (index: number) => differs.slice(index).join(' || ') || 'false';
  const covered = fields.slice(0, FIELDS_PER_MASK);
  const steps = covered.map(([name, { kind }], index) => {
    scope[`write${index}`] = writerOf(kind);
    return `if (${differs[index]}) { write${index}(writer, ${fieldOfValue(name)}); mask |= ${1 << index}; }`;
  });
  if (fields.length > FIELDS_PER_MASK) {
    scope['writeRest'] = objectWriter(fields.slice(FIELDS_PER_MASK));
    steps.push(
      `if (${anyDiffersFrom(FIELDS_PER_MASK)}) { writeRest(writer, value); mask |= ${MASK_CONTINUES}; }`,
    );
  }
  // The bit mask gets extra bytes for fields of feature level 6 or later only if one of them is set. A value that sets none of
  // them keeps its original encoding.
  const usualBytes = maskBytesOf(
    covered.filter(([, { since }]) => since.featureLevel < FEATURE_LEVELS.GREVY_1_1),
  );
  return generated(
    `function encode(writer, value) {
      const maskBytes = ${anyDiffersFrom(7 * usualBytes)} ? ${maskBytesOf(covered)} : ${usualBytes};
      const offset = writer.reserve(maskBytes);
      let mask = 0;
      ${steps.join('\n')}
      writeMask(writer, offset, maskBytes, mask);
    }`,
    scope,
  );
}

function maskBytesOf(fields: readonly NamedField[]): number {
  return Math.max(1, Math.ceil(fields.length / 7));
}

function writeMask(writer: BatchWriter, offset: number, byteLength: number, mask: number): void {
  const last = byteLength - 1;
  for (let i = 0; i < last; i++) writer.setByte(offset + i, ((mask >>> (7 * i)) & 0x7f) | 0x80);
  writer.setByte(offset + last, mask >>> (7 * last));
}
