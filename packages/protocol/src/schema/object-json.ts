/**
 * The JSON form of an object, as exporters see it (spec 03 §1.1): every field of a record format in the order of its
 * description, enumerations by name, keys as 64-bit integer literals, bytes in base64, documents as they are.
 */
import { base64 } from '../base64.js';
import { jsonString } from '../json-string.js';
import { isKey, type Key, keyToText } from '../key.js';
import { nameInFormat } from '../record-format/name-in-format.js';
import type { FieldKind, NamedField } from './description.js';
import { isShownIn, type RecordFormat } from './since.js';

type ToJson = (value: unknown) => string;

/** Erases the parameter type of a writer. This is safe because only type-checked values reach the writer. */
function toJson<T>(write: (value: T) => string): ToJson {
  return (value) => write(value as T);
}

const keyToJson = toJson<number>((value) => (isKey(value) ? keyToText(value) : String(value)));

/** Returns a function that serializes a field of this kind to JSON. */
export function jsonWriterOf(kind: FieldKind, format: RecordFormat): ToJson {
  switch (kind.name) {
    case 'string':
    case 'identifier':
    case 'jsonText':
      return toJson<string>(jsonString);
    case 'int':
    case 'long':
    case 'boolean':
      return toJson<number | boolean>(String);
    case 'key':
      return toJson<Key>(keyToText);
    case 'keyOrCount':
      return keyToJson;
    case 'bytes':
      return toJson<Uint8Array>((value) => `"${base64(value)}"`);
    case 'document':
      return toJson<string>((value) => value);
    case 'enumeration':
      return toJson<string>((value) => `"${nameInFormat(format, kind.names, value)}"`);
    case 'list': {
      const element = jsonWriterOf(kind.element, format);
      return toJson<readonly unknown[]>((values) =>
        values.length === 0 ? '[]' : `[${values.map(element).join(',')}]`,
      );
    }
    case 'object':
      return toJson<never>((value) => kind.schema.toJson(value, format));
    case 'variant':
      return toJson<{ readonly type: string; readonly value: never } | null>((value) =>
        value === null ? 'null' : (kind.variants[value.type]?.toJson(value.value, format) ?? 'null'),
      );
  }
}

/** Returns a function that serializes objects with these fields. The constants, which Zeebe shows but never stores, come last. */
export function objectToJson(
  fields: readonly NamedField[],
  constants: Readonly<Record<string, string>>,
  format: RecordFormat,
): (value: object) => string {
  const jsonFields = fields.filter(([, field]) => isShownIn(format, field.since));
  const names = jsonFields.map(([name]) => name);
  // The defaults fill in for the newer fields that a value in an older format lacks.
  const defaults = jsonFields.map(([, field]) => field.defaultValue);
  const labels = names.map((name, index) => `${index === 0 ? '' : ','}${jsonString(name)}:`);
  const writers = jsonFields.map(([, field]) => jsonWriterOf(field.kind, format));
  const rest = constantMembers(fields, constants, format);
  const end = (names.length > 0 && rest.length > 0 ? ',' : '') + rest.join(',') + '}';
  return (value) => {
    let json = '{';
    for (let i = 0; i < names.length; i++) {
      json +=
        (labels[i] as string) +
        (writers[i] as ToJson)((value as Record<string, unknown>)[names[i] as string] ?? defaults[i]);
    }
    return json + end;
  };
}

/** Serializes the constant fields as JSON members, except those that a real field replaces in this format. */
export function constantMembers(
  fields: readonly NamedField[],
  constants: Readonly<Record<string, string>>,
  format: RecordFormat,
): readonly string[] {
  return Object.entries(constants)
    .filter(([name]) => !fields.some(([other, { since }]) => other === name && isShownIn(format, since)))
    .map(([name, json]) => `${jsonString(name)}:${json}`);
}
