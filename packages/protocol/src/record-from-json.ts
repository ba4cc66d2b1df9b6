/** Reads a record back from the JSON of any record format. Fields that JSON does not show get their defaults. */
import { fromBase64 } from './base64.js';
import { documentEntries } from './documents.js';
import { elementsOf } from './json-scanner.js';
import type { JsonDocument } from './json-text.js';
import { keyFromText } from './key.js';
import type { AnyRecord, RecordEnvelope, Sender } from './record.js';
import type { AnyField, AnyObjectSchema, FieldKind, Variants } from './schema/description.js';
import { isShownIn, RECORD_FORMATS, type RecordFormat } from './schema/since.js';
import { VALUE_TYPE_NAMES, valueTypeDescription } from './value-types.js';

/** The JSON text of each member of an object. Numbers stay text, because keys do not fit into a double. */
export type Members = ReadonlyMap<string, string>;

/**
 * Reads one field of a record from a particular variant of the exported JSON. It returns the field's JSON in Grevy's own form, or
 * undefined if the field has its default value.
 */
export type Dialect = (members: Members, name: string, field: AnyField) => string | undefined;

const OWN_DIALECT: Dialect = (members, name, { presence }) =>
  presence === 'defaulted' ? members.get(name) : required(members, name);

export interface Authorizations {
  readonly authorized_tenants: readonly string[];
  readonly authorized_username?: string;
  readonly authorized_client_id?: string;
}

/**
 * Parses a record from its exported JSON.
 * @throws Error if the text is not the JSON of a record exactly as it was exported
 */
export function recordFromJson(json: string): AnyRecord {
  const members = membersOf(json);
  const plain = (name: keyof RecordEnvelope | 'authorizations'): unknown =>
    JSON.parse(required(members, name));
  const valueType = VALUE_TYPE_NAMES.find((name) => name === plain('valueType'));
  if (valueType === undefined)
    throw new TypeError(`Expected a value type, but was ${members.get('valueType')}`);
  const authorizations = plain('authorizations') as Authorizations;
  const operationReference = members.get('operationReference');
  const record: Record<keyof AnyRecord, unknown> = {
    position: plain('position'),
    sourceRecordPosition: plain('sourceRecordPosition'),
    key: readField({ name: 'key' }, required(members, 'key'), OWN_DIALECT),
    timestamp: plain('timestamp'),
    recordType: plain('recordType'),
    valueType,
    intent: plain('intent'),
    rejectionType: plain('rejectionType'),
    rejectionReason: plain('rejectionReason'),
    brokerVersion: plain('brokerVersion'),
    partitionId: plain('partitionId'),
    authorizedTenants: authorizations.authorized_tenants,
    recordVersion: plain('recordVersion'),
    value: readObject(
      valueTypeDescription(valueType).value,
      membersOf(required(members, 'value')),
      OWN_DIALECT,
    ),
    processedInBatch: false,
    operationReference: operationReference === undefined ? undefined : BigInt(operationReference),
    sender: senderOf(authorizations),
  };
  // The cast is safe, because the value was read with the schema of its value type.
  return record as AnyRecord;
}

export function senderOf(authorizations: Authorizations): Sender | undefined {
  const { authorized_username: user, authorized_client_id: client } = authorizations;
  if (user !== undefined) return { kind: 'user', name: user };
  return client === undefined ? undefined : { kind: 'client', name: client };
}

export function readObject(schema: AnyObjectSchema, members: Members, dialect: Dialect): object {
  const value: Record<string, unknown> = {};
  for (const [name, field] of schema.fields) {
    const json = dialect(members, name, field);
    value[name] = json === undefined ? field.defaultValue : readField(field.kind, json, dialect);
  }
  return value;
}

function readField(kind: FieldKind, json: string, dialect: Dialect): unknown {
  switch (kind.name) {
    case 'string':
    case 'identifier':
    case 'jsonText':
    case 'int':
    case 'long':
    case 'boolean':
    case 'enumeration':
      return JSON.parse(json);
    case 'key':
    case 'keyOrCount':
      return keyFromText(json) ?? Number(json);
    case 'bytes':
      return fromBase64(json.slice(1, -1));
    case 'document':
      return json;
    case 'list':
      return elementsOf(json).map((element) => readField(kind.element, element, dialect));
    case 'object':
      return readObject(kind.schema, membersOf(json), dialect);
    case 'variant':
      return json === 'null' ? null : readVariant(kind.variants, membersOf(json), dialect);
  }
}

/** Reads a variant. JSON does not name the variant's type, so this chooses the type whose fields best match the members. */
function readVariant(variants: Variants, members: Members, dialect: Dialect): object | null {
  const distanceIn = (format: RecordFormat, { fields, jsonConstants }: AnyObjectSchema) => {
    const shown = fields.filter(([, { since }]) => isShownIn(format, since)).map(([name]) => name);
    const names = [...new Set([...shown, ...Object.keys(jsonConstants)])];
    return names.length + members.size - 2 * names.filter((name) => members.has(name)).length;
  };
  const distance = (schema: AnyObjectSchema) =>
    Math.min(...RECORD_FORMATS.map((format) => distanceIn(format, schema)));
  const [nearest] = Object.entries(variants).sort(([, one], [, other]) => distance(one) - distance(other));
  return nearest === undefined ? null : { type: nearest[0], value: readObject(nearest[1], members, dialect) };
}

/** Splits a JSON object into its members. The text must be canonical JSON. */
export function membersOf(json: string): Members {
  return new Map(documentEntries(json as JsonDocument));
}

function required(members: Members, name: string): string {
  const json = members.get(name);
  if (json === undefined) throw new TypeError(`Expected the field '${name}' in the JSON of a record`);
  return json;
}
