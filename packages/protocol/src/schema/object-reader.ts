/** Reads the binary form of an object, which `object-writer.ts` describes. */
import type { BatchReader } from '../codec/batch-reader.js';
import { FIELDS_PER_MASK, MASK_CONTINUES } from '../codec/wire.js';
import type { FieldKind, NamedField, Variants } from './description.js';
import { generated } from './generated.js';

type ReadValue = (reader: BatchReader) => unknown;

/**
 * Reads the bit mask that says which fields are stored.
 * @param fieldCount the number of fields that this mask and all later masks cover
 * @throws DecodeError if the mask has bits for unknown fields
 */
export function readMask(reader: BatchReader, fieldCount: number): number {
  const mask = reader.readUnsigned();
  if (mask >= (fieldCount > FIELDS_PER_MASK ? 2 * MASK_CONTINUES : 1 << fieldCount)) {
    throw reader.error(
      `Expected an object with ${fieldCount} fields, but it has more: a newer version wrote it`,
    );
  }
  return mask;
}

/** Reads the next mask if `mask` has the continuation bit, and otherwise returns 0. It throws like `readMask`. */
export function readNextMask(reader: BatchReader, mask: number, fieldCount: number): number {
  return (mask & MASK_CONTINUES) === 0 ? 0 : readMask(reader, fieldCount);
}

/** Returns a function that decodes objects with these fields. That function throws a DecodeError if the bytes are invalid. */
export function objectReader(fields: readonly NamedField[]): (reader: BatchReader) => object {
  const scope: Record<string, unknown> = { readMask, readNextMask, missing };
  const members = fields.map(([name, { kind, defaultValue }], index) => {
    scope[`read${index}`] = readerOf(kind);
    scope[`default${index}`] = defaultValue;
    const quoted = JSON.stringify(name);
    const unwritten = defaultValue === undefined ? `missing(reader, ${quoted})` : `default${index}`;
    const bit = index % FIELDS_PER_MASK;
    const mask =
      bit === 0 && index > 0 ? `(mask = readNextMask(reader, mask, ${fields.length - index}))` : 'mask';
    return `${quoted}: (${mask} & ${1 << bit}) !== 0 ? read${index}(reader) : ${unwritten}`;
  });
  return generated(
    `function decode(reader) {
      let mask = readMask(reader, ${fields.length});
      return { ${members.join(', ')} };
    }`,
    scope,
  );
}

function missing(reader: BatchReader, name: string): never {
  throw reader.error(`Expected the field ${name}, but it is missing`);
}

function readerOf(kind: FieldKind): ReadValue {
  switch (kind.name) {
    case 'string':
      return (reader) => reader.readString();
    case 'document':
    case 'jsonText':
      return (reader) => reader.readJson();
    case 'identifier':
      return (reader) => reader.readIdentifier();
    case 'int':
    case 'long':
    case 'keyOrCount':
      return (reader) => reader.readSigned();
    case 'key':
      return (reader) => reader.readKey();
    case 'boolean':
      return readBoolean;
    case 'bytes':
      return (reader) => reader.readBytes();
    case 'enumeration':
      return enumerationReader(kind.names);
    case 'list':
      return listReader(readerOf(kind.element));
    case 'object':
      return (reader) => kind.schema.decode(reader);
    case 'variant':
      return variantReader(kind.variants);
  }
}

function readBoolean(reader: BatchReader): boolean {
  const byte = reader.readByte();
  if (byte > 1) throw reader.error(`Expected a boolean, but was ${byte}`);
  return byte === 1;
}

function enumerationReader(names: readonly string[]): ReadValue {
  return (reader) => {
    const number = reader.readUnsigned();
    const name = names[number];
    if (name === undefined)
      throw reader.error(`Expected one of ${names.length} names, but was number ${number}`);
    return name;
  };
}

function listReader(readElement: ReadValue): ReadValue {
  return (reader) => {
    const length = reader.readUnsigned();
    const list: unknown[] = [];
    for (let i = 0; i < length; i++) list.push(readElement(reader));
    return list;
  };
}

function variantReader(variants: Variants): ReadValue {
  const types = Object.keys(variants);
  return (reader) => {
    const number = reader.readByte();
    const type = types[number];
    const schema = type === undefined ? undefined : variants[type];
    if (schema === undefined) throw reader.error(`Expected a variant, but was number ${number}`);
    return { type, value: schema.decode(reader) };
  };
}
