/**
 * Reads a record that Zeebe 8.3 to 8.10 or any release of ours has exported, or that the tool zdb has printed (spec 37 §2).
 * Unknown fields are dropped, and missing ones get their defaults. An unknown value type, intent or name of an enumeration is
 * reported to the caller.
 */
import { base64, fromBase64 } from './base64.js';
import { canonicalJson } from './canonical-json.js';
import { utf8Bytes } from './codec/text-encoding.js';
import { elementsOf } from './json-scanner.js';
import { jsonString } from './json-string.js';
import { keyFromText, NO_KEY, type Key } from './key.js';
import { messagePackToJson } from './message-pack-json.js';
import {
  membersOf,
  readObject,
  senderOf,
  type Authorizations,
  type Dialect,
  type Members,
} from './record-from-json.js';
import { RECORD_TYPES, type AnyRecord } from './record.js';
import type { AnyField, AnyObjectSchema, FieldKind, Infer } from './schema/description.js';
import { VALUE_TYPES, valueTypeDescription, type ValueType } from './value-types.js';

export interface ForeignRecord {
  /** The record, or undefined if Grevy does not know its value type or its intent. */
  readonly record: AnyRecord | undefined;
  /**
   * The names that Grevy does not know, such as `USAGE_METRIC`, `JOB PAUSED` or `JOB jobKind AGENT`. A field with an unknown name
   * as its value gets its default.
   */
  readonly unknownNames: readonly string[];
}

/** The form in which a value was written. In the stored form, variables are MessagePack, which zdb prints in Base64. */
export type ValueForm = 'exported' | 'stored';

/** The alternative names that some Zeebe versions use for Grevy's fields. The stored form also puts `is` before some booleans. */
const OTHER_NAMES: Readonly<Partial<Record<string, string>>> = {
  candidateGroupsList: 'candidateGroups',
  candidateUsersList: 'candidateUsers',
};

/**
 * Reads a foreign record from the members of its canonical JSON.
 * @param partitionId the partition ID for a record from zdb, which prints no partition ID
 * @throws TypeError, SyntaxError or RangeError if a field's value does not have the field's type
 */
export function readForeignRecord(members: Members, partitionId = -1): ForeignRecord {
  const text = (name: string, absent = ''): string => unquoted(present(members, name) ?? absent);
  const number = (name: string, absent: number): number => Number(integer(text(name, String(absent)), name));
  const [valueType, intent] = [text('valueType'), text('intent')];
  const recordType = RECORD_TYPES.find((type) => type === text('recordType'));
  if (recordType === undefined)
    throw new TypeError(`Expected a record type, but was '${text('recordType')}'`);
  if (!isValueType(valueType)) return { record: undefined, unknownNames: [valueType] };
  const description = valueTypeDescription(valueType);
  if (!Object.hasOwn(description.intents, intent)) {
    return { record: undefined, unknownNames: [`${valueType} ${intent}`] };
  }
  const stored = members.get('recordValue');
  const json = stored ?? present(members, 'value') ?? '{}';
  const read = readForeignValue(description.value, json, stored === undefined ? 'exported' : 'stored');
  const authorizations = JSON.parse(present(members, 'authorizations') ?? '{}') as Partial<Authorizations>;
  const tenants = authorizations.authorized_tenants ?? [];
  const reference = text('operationReference', '-1');
  const record: Record<keyof AnyRecord, unknown> = {
    position: number('position', -1),
    sourceRecordPosition: number('sourceRecordPosition', -1),
    key: keyOf(text('key', '-1'), 'key'),
    timestamp: number('timestamp', 0),
    recordType,
    valueType,
    intent,
    rejectionType: text('rejectionType', 'NULL_VAL'),
    rejectionReason: text('rejectionReason'),
    brokerVersion: text('brokerVersion'),
    partitionId: number('partitionId', partitionId),
    authorizedTenants: tenants,
    recordVersion: number('recordVersion', 1),
    value: read.value,
    processedInBatch: false,
    operationReference: reference === '-1' ? undefined : BigInt(reference),
    sender: senderOf({ ...authorizations, authorized_tenants: tenants }),
  };
  // The cast is safe, because the value was read with the schema of its value type.
  return {
    record: record as AnyRecord,
    unknownNames: read.unknownNames.map((name) => `${valueType} ${name}`),
  };
}

/**
 * Reads a record value without its envelope, as it occurs in a state dump.
 * @param json the value as canonical JSON
 */
export function readForeignValue<S extends AnyObjectSchema>(
  schema: S,
  json: string,
  form: ValueForm,
): { readonly value: Infer<S>; readonly unknownNames: readonly string[] } {
  const unknownNames: string[] = [];
  const dialect: Dialect = (members, name, field) => {
    const given = givenJson(members, name, field);
    if (given === undefined) return field.presence === 'defaulted' ? undefined : emptyJson(field.kind);
    if (field.kind.name !== 'enumeration' || field.kind.names.includes(unquoted(given))) {
      return ownJson(field.kind, name, given, form);
    }
    unknownNames.push(`${name} ${unquoted(given)}`);
    return field.presence === 'defaulted' ? undefined : emptyJson(field.kind);
  };
  const value = readObject(schema, membersOf(expectStart('{', json, 'value')), dialect);
  return { value: value as Infer<S>, unknownNames };
}

function givenJson(members: Members, name: string, { kind }: AnyField): string | undefined {
  const json = present(members, name);
  if (json !== undefined) return json;
  if (kind.name === 'boolean') return present(members, `is${name.charAt(0).toUpperCase()}${name.slice(1)}`);
  // Zeebe exports the text of an RPA script as plain text, in the field `resourceProp`.
  const script = name === 'resource' ? present(members, 'resourceProp') : undefined;
  if (script !== undefined) return `"${base64(utf8Bytes(unquoted(script)))}"`;
  return present(members, OTHER_NAMES[name] ?? name);
}

/** Converts a field's foreign JSON to the JSON that Grevy writes for the same value. */
function ownJson(kind: FieldKind, name: string, json: string, form: ValueForm): string {
  switch (kind.name) {
    case 'string':
    case 'identifier':
    case 'enumeration':
      return json.startsWith('"') ? json : jsonString(json);
    case 'bytes':
      return expectStart('"', json, name);
    case 'boolean':
      return String(unquoted(json) === 'true');
    case 'int':
    case 'long':
      // Java's largest long stands for "never", for example in the time to live of a message.
      return String(Math.min(Number(integer(unquoted(json), name)), Number.MAX_SAFE_INTEGER));
    case 'keyOrCount':
      return integer(unquoted(json), name);
    case 'key':
      return keyOf(unquoted(json), name) === NO_KEY ? '-1' : unquoted(json);
    case 'jsonText':
      return jsonString(json.startsWith('"') ? embeddedJson(json, name, form) : json);
    case 'document': {
      const document = json.startsWith('"') ? embeddedJson(json, name, form) : json;
      return document === '' || document === 'null' ? '{}' : expectStart('{', document, name);
    }
    case 'list':
      return listJson(kind.element, name, json, form);
    case 'object':
    case 'variant':
      return expectStart('{', json, name);
  }
}

function listJson(element: FieldKind, name: string, json: string, form: ValueForm): string {
  // Zeebe 8.4 has the candidates of a user task as the JSON of a list in a string.
  const list = json.startsWith('"') ? embeddedJson(json, name, 'exported') || '[]' : json;
  const kind: FieldKind = name === 'inputCollection' ? { name: 'jsonText' } : element;
  const items = elementsOf(expectStart('[', list, name)).map((item) => ownJson(kind, name, item, form));
  return `[${items.join(',')}]`;
}

/** Returns the canonical JSON of the value that is embedded in a string. An empty string yields an empty result. */
function embeddedJson(json: string, name: string, form: ValueForm): string {
  const text = unquoted(json);
  if (text === '') return '';
  if (form === 'stored') return messagePackToJson(fromBase64(text));
  const canonical = canonicalJson(text);
  if (canonical.kind !== 'value') throw new TypeError(`Expected JSON in the field '${name}'`);
  return canonical.text;
}

function emptyJson(kind: FieldKind): string {
  switch (kind.name) {
    case 'string':
    case 'identifier':
    case 'jsonText':
    case 'bytes':
      return '""';
    case 'int':
    case 'long':
    case 'key':
    case 'keyOrCount':
      return '-1';
    case 'boolean':
      return 'false';
    case 'enumeration':
      return `"${kind.names[0]}"`;
    case 'list':
      return '[]';
    case 'document':
    case 'object':
      return '{}';
    case 'variant':
      return 'null';
  }
}

function keyOf(text: string, name: string): Key {
  const key = integer(text, name).startsWith('-') ? NO_KEY : keyFromText(text);
  if (key === undefined) throw new TypeError(`Expected a key in the field '${name}', but was ${text}`);
  return key;
}

function integer(text: string, name: string): string {
  if (/^-?(?:0|[1-9]\d*)$/.test(text)) return text;
  const hint = /^\d\.\d+E\+?\d+$/i.test(text)
    ? '. A tool may have rounded it to a floating-point number'
    : '';
  throw new TypeError(`Expected an integer in the field '${name}', but was ${text.slice(0, 40)}${hint}`);
}

function expectStart(start: '{' | '[' | '"', json: string, name: string): string {
  if (json.startsWith(start)) return json;
  const kind = { '{': 'an object', '[': 'a list', '"': 'a string' }[start];
  throw new TypeError(`Expected ${kind} in the field '${name}'`);
}

function present(members: Members, name: string): string | undefined {
  const json = members.get(name);
  return json === 'null' ? undefined : json;
}

function unquoted(json: string): string {
  if (!json.startsWith('"')) return json;
  return json.includes('\\') ? String(JSON.parse(json)) : json.slice(1, -1);
}

function isValueType(name: string): name is ValueType {
  return Object.hasOwn(VALUE_TYPES, name);
}
