/**
 * The JSON form of the entries of an import, as bundles and `/v2/grevy/import` have it (spec 37 §1):
 *
 *     {"type":"VARIABLE","key":"2251799813685252","value":{"name":"total","value":"12.5","scopeKey":"2251799813685251",…}}
 *
 * Keys are decimal strings, and variables and headers are strings that hold JSON, so that `JSON.parse` loses no digit. Bytes
 * are Base64. A field that has its default may be left out.
 */
import { base64, fromBase64 } from '../base64.js';
import { canonicalJson } from '../canonical-json.js';
import { isKey, keyFromText, keyToText, type Key } from '../key.js';
import type { AnyObjectSchema, FieldKind, Variants, VariantOf } from '../schema/description.js';
import { isDefault } from '../schema/field.js';
import { tryParseJson } from '../try-parse-json.js';
import {
  INSTANCE_ENTRIES,
  MESSAGE_ENTRIES,
  RESOURCE_ENTRIES,
  type ImportEntry,
} from '../values/import-entries.js';

type JsonObject = Readonly<Record<string, unknown>>;

export type ReadEntry<Entry> =
  | { readonly ok: true; readonly entry: Entry }
  /**
   * A failure to read the entry. `path` names the invalid field, such as `value.scopeKey`, and is empty for the whole entry. The
   * message includes the path.
   */
  | { readonly ok: false; readonly path: string; readonly message: string };

/** The schema of each type of entry. */
export const ALL_ENTRIES: Readonly<Record<ImportEntry['type'], AnyObjectSchema>> = {
  ...INSTANCE_ENTRIES,
  ...RESOURCE_ENTRIES,
  ...MESSAGE_ENTRIES,
};

/** Serializes an entry as one line of JSON. Equal entries give equal texts. */
export function entryToJson(entry: ImportEntry): string {
  return JSON.stringify(entryToObject(entry));
}

/** The entry as `JSON.parse` would return it. */
export function entryToObject({ type, value }: ImportEntry): JsonObject {
  return { type, ...writeObject(ALL_ENTRIES[type], value) };
}

/**
 * Converts an item of a bundle that is not an import entry to the JSON form of an entry, so that `entryFromObject` can read it.
 */
export function variantToObject<V extends Variants>(variants: V, variant: VariantOf<V>): unknown {
  return writeField({ name: 'variant', variants }, variant);
}

/**
 * Parses and validates the JSON text of an entry.
 * @param entries the allowed entry types: `INSTANCE_ENTRIES`, `RESOURCE_ENTRIES` or `MESSAGE_ENTRIES`
 */
export function entryFromJson<V extends Variants>(entries: V, json: string): ReadEntry<VariantOf<V>> {
  const parsed = tryParseJson(json);
  if (parsed === undefined) return { ok: false, path: '', message: 'Expected the entry to be JSON' };
  return entryFromObject(entries, parsed);
}

/** Validates and reads an entry that `JSON.parse` has already parsed. */
export function entryFromObject<V extends Variants>(entries: V, parsed: unknown): ReadEntry<VariantOf<V>> {
  try {
    return { ok: true, entry: readVariant(entries, parsed) as VariantOf<V> };
  } catch (error) {
    if (!(error instanceof FieldError)) throw error;
    const path = error.path.replace(/^\./, '');
    return { ok: false, path, message: `Expected ${path === '' ? 'the entry' : path} ${error.message}` };
  }
}

function writeObject(schema: AnyObjectSchema, value: object): JsonObject {
  const written: Record<string, unknown> = {};
  for (const [name, field] of schema.fields) {
    const member = (value as JsonObject)[name];
    if (member === undefined || isDefault(field, member)) continue;
    const json = writeField(field.kind, member);
    const isDefaultObject =
      field.kind.name === 'object' &&
      field.presence === 'defaulted' &&
      JSON.stringify(json) === JSON.stringify(writeField(field.kind, field.defaultValue));
    if (!isDefaultObject) written[name] = json;
  }
  return written;
}

function writeField(kind: FieldKind, value: unknown): unknown {
  switch (kind.name) {
    case 'string':
    case 'identifier':
    case 'jsonText':
    case 'document':
    case 'int':
    case 'long':
    case 'boolean':
    case 'enumeration':
      return value;
    case 'key':
      return keyToText(value as Key);
    case 'keyOrCount':
      return isKey(value as number) ? keyToText(value as Key) : String(value);
    case 'bytes':
      return base64(value as Uint8Array);
    case 'list':
      return (value as readonly unknown[]).map((item) => writeField(kind.element, item));
    case 'object':
      return writeObject(kind.schema, value as object);
    case 'variant': {
      const variant = value as { readonly type: string; readonly value: object };
      const schema = kind.variants[variant.type];
      return schema && { type: variant.type, ...writeObject(schema, variant.value) };
    }
  }
}

/** The error for an invalid field. Its path is built while the error propagates, so reading a valid entry builds no path. */
class FieldError extends Error {
  path = '';
}

function readAt<T>(step: string | number, read: () => T): T {
  try {
    return read();
  } catch (error) {
    if (error instanceof FieldError)
      error.path = (typeof step === 'number' ? `[${step}]` : `.${step}`) + error.path;
    throw error;
  }
}

function expected(what: string): never {
  throw new FieldError(`to be ${what}`);
}

function membersOf(json: unknown): JsonObject {
  const isObject = typeof json === 'object' && json !== null && !Array.isArray(json);
  return isObject ? (json as JsonObject) : expected('an object');
}

function readVariant(variants: Variants, json: unknown): object {
  const { type, ...members } = membersOf(json);
  const schema = typeof type === 'string' && Object.hasOwn(variants, type) ? variants[type] : undefined;
  if (schema === undefined)
    return readAt('type', () => expected(`one of ${Object.keys(variants).join(', ')}`));
  return { type, value: readObject(schema, members) };
}

function readObject(schema: AnyObjectSchema, members: JsonObject): object {
  const input: Record<string, unknown> = {};
  let known = 0;
  for (const [name, { kind, presence }] of schema.fields) {
    const member = members[name];
    if (member !== undefined) {
      input[name] = readAt(name, () => readField(kind, member));
      known += 1;
    } else if (presence === 'required') {
      readAt(name, () => expected('given'));
    }
  }
  const names = Object.keys(members);
  const unknown = names.length > known ? names.find((name) => !Object.hasOwn(input, name)) : undefined;
  if (unknown !== undefined)
    readAt(unknown, () => expected(`one of the fields ${schema.fields.map(([name]) => name).join(', ')}`));
  return schema.create(input);
}

const BASE64 = /^[A-Za-z0-9+/]*={0,2}$/;
const LONE_SURROGATE = /\p{Surrogate}/u;

function readField(kind: FieldKind, json: unknown): unknown {
  switch (kind.name) {
    case 'string':
    case 'identifier':
      return typeof json === 'string' && !LONE_SURROGATE.test(json) ? json : expected('a string of Unicode');
    case 'int':
      return typeof json === 'number' && (json | 0) === json ? json | 0 : expected('an integer of 32 bits');
    case 'long':
      return Number.isSafeInteger(json) ? (json as number) + 0 : expected('an integer below 2^53');
    case 'boolean':
      return typeof json === 'boolean' ? json : expected('true or false');
    case 'key':
    case 'keyOrCount':
      return (
        (typeof json === 'string' ? keyFromText(json) : undefined) ?? expected('a key, as a string of digits')
      );
    case 'bytes':
      return typeof json === 'string' && json.length % 4 === 0 && BASE64.test(json)
        ? fromBase64(json)
        : expected('a string of Base64');
    case 'jsonText':
      return canonicalText(json) ?? expected('a string that holds JSON');
    case 'document': {
      const text = canonicalText(json);
      return text?.startsWith('{') === true ? text : expected('a string that holds a JSON object');
    }
    case 'enumeration':
      return kind.names.find((name) => name === json) ?? expected(`one of ${kind.names.join(', ')}`);
    case 'list':
      return Array.isArray(json)
        ? json.map((item: unknown, index) => readAt(index, () => readField(kind.element, item)))
        : expected('a list');
    case 'object':
      return readObject(kind.schema, membersOf(json));
    case 'variant':
      return json === null ? null : readVariant(kind.variants, json);
  }
}

/** Returns the canonical text of the JSON in a string, or undefined unless the string contains exactly one JSON value. */
function canonicalText(json: unknown): string | undefined {
  if (typeof json !== 'string') return undefined;
  const result = canonicalJson(json);
  if (result.kind !== 'value') return undefined;
  if (result.text === json) return json;
  // This rejects trailing content, which `canonicalJson` ignores after the first value.
  return tryParseJson(json) === undefined ? undefined : result.text;
}
