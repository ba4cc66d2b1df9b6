/**
 * Converts the keys of a record into the decimal strings that JSON, the command line and the web applications show. In memory a
 * key has another form, which is meaningless outside the engine.
 */
import {
  isKey,
  keyToText,
  type AnyRecord,
  type Key,
  type RecordOf,
  type ValueType,
  valueTypeDescription,
  memoize,
} from '@grevy/protocol';
import { describedFields, type AnyObjectSchema, type FieldKind } from '@grevy/protocol/schema';

/** The same type with text in place of every key. */
export type Readable<T> = T extends Key
  ? string
  : T extends Uint8Array
    ? T
    : T extends readonly (infer Item)[]
      ? readonly Readable<Item>[]
      : T extends object
        ? { readonly [Name in keyof T]: Readable<T[Name]> }
        : T;

/**
 * A record of any value type; `valueType` tells which, and with it the type of `value`. Variables (`JsonDocument`,
 * `JsonText`) are JSON text, so that no number in them loses digits.
 */
export type ReadableRecord = { [V in ValueType]: Readable<RecordOf<V>> }[ValueType];

export function readableRecord(record: AnyRecord): ReadableRecord {
  const value = objectConverter(valueTypeDescription(record.valueType).value)(record.value);
  // The cast is safe because the value type's schema matches its TypeScript type.
  return { ...record, key: keyToText(record.key), value } as ReadableRecord;
}

type Convert = (value: unknown) => unknown;

const objectConverter: (schema: AnyObjectSchema) => Convert = memoize((schema) => {
  const fields = describedFields(schema.describe).flatMap(([name, { kind }]) => {
    const convert = converter(kind);
    return convert === undefined ? [] : [[name, convert] as const];
  });
  return (value: unknown) => {
    const readable: Record<string, unknown> = { ...(value as object) };
    for (const [name, convert] of fields) {
      // An older record format lacks some fields.
      if (readable[name] !== undefined) readable[name] = convert(readable[name]);
    }
    return readable;
  };
});

/** Returns the function that makes a field readable, or undefined if the field needs no conversion. */
function converter(kind: FieldKind): Convert | undefined {
  switch (kind.name) {
    case 'key':
      return (value) => keyToText(value as Key);
    case 'keyOrCount':
      return (value) => (isKey(value as number) ? keyToText(value as Key) : value);
    case 'list': {
      const convertItem = converter(kind.element);
      return convertItem && ((values) => (values as readonly unknown[]).map(convertItem));
    }
    case 'object':
      return objectConverter(kind.schema);
    case 'variant':
      return (value) => {
        if (value === null) return null;
        const { type, value: content } = value as { readonly type: string; readonly value: unknown };
        const schema = kind.variants[type];
        return { type, value: schema === undefined ? content : objectConverter(schema)(content) };
      };
    default:
      return undefined;
  }
}
