/** Converts a gateway's responses into the form that the caller sees. */
import protobuf from 'protobufjs';
import { int64Text } from './int64.js';

/** Returns a gateway message with every field present, in the order of the protobuf contract. */
export function answerForm(type: protobuf.Type, message: object): object {
  const decoded = message as Readonly<Record<string, unknown>>;
  const answer: Record<string, unknown> = {};
  for (const field of type.fieldsArray) {
    // A `oneof` field is included only if the gateway has sent it.
    if (field.partOf && !Object.hasOwn(decoded, field.name)) continue;
    const value = decoded[field.name];
    answer[field.name] = Array.isArray(value)
      ? value.map((item: unknown) => answerValue(field, item))
      : answerValue(field, value);
  }
  return answer;
}

function answerValue(field: protobuf.Field, value: unknown): unknown {
  const { resolvedType } = field;
  if (field.type === 'int64' || field.type === 'uint64') return int64Text(value, field.type === 'uint64');
  if (resolvedType instanceof protobuf.Enum) return resolvedType.valuesById[Number(value)] ?? String(value);
  if (resolvedType instanceof protobuf.Type && typeof value === 'object' && value !== null) {
    return answerForm(resolvedType, value);
  }
  return value;
}
