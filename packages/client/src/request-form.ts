/**
 * Converts a caller's requests into the messages that are sent.
 *
 * Invariants: no 64-bit integer passes through a lossy number. A field that is not in the contract is an error, so typos are
 * noticed.
 */
import protobuf from 'protobufjs';
import { int64Halves } from './int64.js';
import { formatValue } from './format-value.js';

const LONE_SURROGATE = /\p{Surrogate}/gu;

/**
 * Validates the caller's fields and converts them for the protobuf library.
 * @param path names the message in errors
 * @throws TypeError or RangeError if the message violates the contract
 */
export function wireMessage(type: protobuf.Type, message: object, path: string): Record<string, unknown> {
  const wire: Record<string, unknown> = {};
  for (const name of Object.keys(message)) {
    const value: unknown = Reflect.get(message, name);
    if (value === undefined) continue;
    const field = type.fields[name];
    if (field === undefined) {
      throw new TypeError(
        `${path} has no field "${name}"; it has ${Object.keys(type.fields).join(', ') || 'none'}`,
      );
    }
    const fieldPath = `${path}.${name}`;
    wire[name] = field.repeated ? wireList(field, value, fieldPath) : wireValue(field, value, fieldPath);
  }
  return wire;
}

function wireList(field: protobuf.Field, value: unknown, path: string): unknown[] {
  if (!Array.isArray(value)) throw expected('a list', value, path);
  return value.map((item) => wireValue(field, item, path));
}

function wireValue(field: protobuf.Field, value: unknown, path: string): unknown {
  switch (field.type) {
    case 'int64':
    case 'uint64':
      return int64Halves(value, path, field.type === 'uint64');
    case 'int32':
      if (typeof value === 'number' && Number.isInteger(value) && value === (value | 0)) return value;
      throw expected('a 32-bit integer', value, path);
    case 'string':
      if (typeof value === 'string') return value;
      throw expected('a string', value, path);
    case 'bool':
      if (typeof value === 'boolean') return value;
      throw expected('true or false', value, path);
    case 'bytes':
      if (value instanceof Uint8Array) return value;
      throw expected('bytes (Uint8Array)', value, path);
    default:
      if (field.resolvedType instanceof protobuf.Enum) return wireEnum(field.resolvedType, value, path);
      if (field.resolvedType instanceof protobuf.Type && typeof value === 'object' && value !== null) {
        return wireMessage(field.resolvedType, value, path);
      }
      throw expected('an object', value, path);
  }
}

function wireEnum({ values }: protobuf.Enum, value: unknown, path: string): unknown {
  if (typeof value === 'string' && Object.hasOwn(values, value)) return values[value];
  throw expected(`one of ${Object.keys(values).join(', ')}`, value, path);
}

function expected(what: string, value: unknown, path: string): TypeError {
  return new TypeError(`Expected ${path} to be ${what}, but was ${formatValue(value)}`);
}

/** Fills in the protobuf defaults of omitted fields, so that the request looks as if a gateway had decoded it. */
export function withDefaults(type: protobuf.Type, wire: Readonly<Record<string, unknown>>): object {
  const message: Record<string, unknown> = {};
  for (const field of type.fieldsArray) {
    const value = wire[field.name];
    if (value !== undefined) message[field.name] = filled(field, value);
    // An omitted `oneof` field gets no default.
    else if (!field.partOf) message[field.name] = defaultOf(field);
  }
  return message;
}

function filled(field: protobuf.Field, value: unknown): unknown {
  return Array.isArray(value) ? value.map((item) => filledItem(field, item)) : filledItem(field, value);
}

/**
 * Converts a value as a protobuf round trip would: bytes are copied, because the caller may reuse them, and lone surrogates are
 * replaced.
 */
function filledItem({ resolvedType }: protobuf.Field, value: unknown): unknown {
  if (resolvedType instanceof protobuf.Type) {
    return withDefaults(resolvedType, value as Readonly<Record<string, unknown>>);
  }
  if (value instanceof Uint8Array) return Buffer.from(value);
  return typeof value === 'string' ? value.replace(LONE_SURROGATE, '\uFFFD') : value;
}

function defaultOf({ repeated, type, resolvedType }: protobuf.Field): unknown {
  if (repeated) return [];
  if (resolvedType !== null) return resolvedType instanceof protobuf.Enum ? 0 : null;
  switch (type) {
    case 'int64':
    case 'uint64':
      return { low: 0, high: 0 };
    case 'string':
      return '';
    case 'bool':
      return false;
    case 'bytes':
      return new Uint8Array();
    default:
      return 0;
  }
}
