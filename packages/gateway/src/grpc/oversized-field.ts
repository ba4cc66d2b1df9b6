/** Applies the REST API's size limits for strings and lists to gRPC requests, before they are decoded. */
import { MAX_LIST_ITEMS, MAX_TEXT_LENGTH } from '@grevy/api/limits';
import protobuf from 'protobufjs';

const LENGTH_DELIMITED = 2;

/** The string fields that are limited only by the maximum message size. */
const CONTENT_FIELDS: ReadonlySet<string> = new Set(['variables', 'errorMessage']);

/**
 * Returns an error message for the first field that exceeds its maximum. The items of a field in nested messages are counted
 * together.
 * @throws Error if the bytes are malformed
 */
export function oversizedField(request: protobuf.Type, bytes: Uint8Array): string | undefined {
  if (bytes.length <= Math.min(MAX_LIST_ITEMS, MAX_TEXT_LENGTH)) return undefined;
  const reader = protobuf.Reader.create(bytes);
  const counts = new Map<protobuf.Field, number>();
  const findIn = (type: protobuf.Type, length: number): string | undefined => {
    for (const end = reader.pos + length; reader.pos < end;) {
      const tag = reader.uint32();
      const field = (tag & 7) === LENGTH_DELIMITED ? type.fieldsById[tag >>> 3] : undefined;
      if (field === undefined) reader.skipType(tag & 7);
      const sentence = field && check(field);
      if (sentence !== undefined) return sentence;
    }
    return undefined;
  };
  const check = (field: protobuf.Field): string | undefined => {
    const { name, type, resolvedType } = field;
    const count = (counts.get(field) ?? 0) + 1;
    counts.set(field, count);
    if (count > MAX_LIST_ITEMS) return `The field '${name}' has more than ${MAX_LIST_ITEMS} items.`;
    if (resolvedType instanceof protobuf.Type) return findIn(resolvedType, reader.uint32());
    if (type !== 'string' || CONTENT_FIELDS.has(name)) reader.skipType(LENGTH_DELIMITED);
    else if (reader.string().length > MAX_TEXT_LENGTH)
      return `The field '${name}' has more than ${MAX_TEXT_LENGTH} characters.`;
    return undefined;
  };
  return findIn(request, bytes.length);
}
