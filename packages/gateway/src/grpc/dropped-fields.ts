/**
 * Finds the fields of a request that the decoder drops although they have a value. Fields with an empty or default value are not
 * reported, because newer clients send such fields with every call.
 */
import protobuf from 'protobufjs';
import { MAX_REPORTED_FIELDS } from '../limits.js';

const WireType = { VARINT: 0, LENGTH_DELIMITED: 2 } as const;
/** The wire type of each scalar protobuf type. */
const WIRE_TYPES: Readonly<Partial<Record<string, number>>> = protobuf.types.basic;

export type UnknownFieldListener = (messageType: string, fieldNumber: number) => void;

/**
 * Returns an error message for each known field that has the wrong wire type. Unknown fields are reported to `onUnknown`.
 * @param bytes a message of this type that was decoded without an error
 */
export function droppedFields(
  type: protobuf.Type,
  bytes: Uint8Array,
  onUnknown: UnknownFieldListener,
): readonly string[] {
  const sentences = new Set<string>();
  collect(type, protobuf.Reader.create(bytes), bytes.length, '', sentences, onUnknown);
  return [...sentences];
}

function collect(
  type: protobuf.Type,
  reader: protobuf.Reader,
  end: number,
  prefix: string,
  sentences: Set<string>,
  onUnknown: UnknownFieldListener,
): void {
  while (reader.pos < end && sentences.size < MAX_REPORTED_FIELDS) {
    const tag = reader.uint32();
    const number = tag >>> 3;
    const wireType = tag & 7;
    const field = type.fieldsById[number];
    if (field === undefined) {
      if (!skipsEmptyValue(reader, wireType)) onUnknown(type.name, number);
    } else if (wireType !== wireTypeOf(field)) {
      if (!skipsEmptyValue(reader, wireType))
        sentences.add(`The field '${prefix}${field.name}' is not encoded as ${field.type}.`);
    } else if (field.resolvedType instanceof protobuf.Type) {
      const length = reader.uint32();
      collect(
        field.resolvedType,
        reader,
        reader.pos + length,
        `${prefix}${field.name}.`,
        sentences,
        onUnknown,
      );
    } else {
      reader.skipType(wireType);
    }
  }
}

/** Returns the wire type that a field must have. Packed encoding is ignored, because no request has a list of numbers. */
function wireTypeOf({ type, resolvedType }: protobuf.Field): number {
  if (resolvedType instanceof protobuf.Enum) return WireType.VARINT;
  return WIRE_TYPES[type] ?? WireType.LENGTH_DELIMITED;
}

/** Reads past a value, and returns whether it is zero or empty. */
function skipsEmptyValue(reader: protobuf.Reader, wireType: number): boolean {
  if (wireType === WireType.LENGTH_DELIMITED) return reader.bytes().length === 0;
  const start = reader.pos;
  reader.skipType(wireType);
  return reader.buf.subarray(start, reader.pos).every((byte) => byte === 0);
}
