/**
 * Which value types have an index in a record format, and with which fields (spec 04 §B7). The mapping is strict: the target
 * refuses a document with a field that is missing here.
 */
import {
  isShownIn,
  valueTypeDescription,
  valueTypesIn,
  type RecordFormat,
  type ValueType,
} from '@grevy/protocol';
import { SINCE_HARDENING, type AnyObjectSchema, type FieldKind } from '@grevy/protocol/schema';
import { listedFields, type IndexFields, type IndexKind } from './index-fields.js';
import { MAPPINGS_OF_8_3 } from './mappings-of-8.3.js';

type IndexField = readonly [path: string, kind: IndexKind];

export function indexedValueTypes(format: RecordFormat): readonly ValueType[] {
  if (format === '8.3') return Object.keys(MAPPINGS_OF_8_3) as ValueType[];
  // PROCESS_INSTANCE_RESULT has no index, because it occurs only in responses.
  return valueTypesIn(format).filter((valueType) => valueType !== 'PROCESS_INSTANCE_RESULT');
}

/** Returns the default number of shards for a value type's index. */
export function shardsOf(valueType: ValueType): number {
  return MAPPINGS_OF_8_3[valueType]?.shards ?? 1;
}

/**
 * Returns the indexed fields of a value type. A field that exists in format 8.3 keeps its mapping type in later formats, because
 * the indices of all formats are searched through one alias and must not conflict.
 */
export function valueFields(format: RecordFormat, valueType: ValueType): IndexFields {
  const of8_3 = listedFields(MAPPINGS_OF_8_3[valueType]?.fields ?? {});
  if (format === '8.3') return of8_3;
  const derived = fieldsOfObject(format, valueTypeDescription(valueType).value, '');
  return new Map(derived.map(([path, kind]) => [path, of8_3.get(path) ?? kind]));
}

/** Returns the fields that existing indices of the same format may lack, because they belong to feature level 4 or later. */
export function addedValueFields(format: RecordFormat, valueType: ValueType): IndexFields {
  const { fields }: AnyObjectSchema = valueTypeDescription(valueType).value;
  return new Map(
    fields
      .filter(
        ([, { since }]) => isShownIn(format, since) && since.featureLevel >= SINCE_HARDENING.featureLevel,
      )
      .flatMap(([name, { kind }]) => fieldsOfKind(format, kind, name)),
  );
}

function fieldsOfObject(
  format: RecordFormat,
  { fields, jsonConstants }: AnyObjectSchema,
  prefix: string,
): readonly IndexField[] {
  const constants = Object.entries(jsonConstants).map(([name, json]): IndexField => [
    prefix + name,
    kindOfConstant(json),
  ]);
  const stored = fields
    .filter(([, { since }]) => isShownIn(format, since))
    .flatMap(([name, { kind }]) => fieldsOfKind(format, kind, prefix + name));
  return [...constants, ...stored];
}

function kindOfConstant(json: string): IndexKind {
  const value: unknown = JSON.parse(json);
  if (typeof value === 'boolean') return 'boolean';
  return typeof value === 'string' ? 'keyword' : 'disabled';
}

function fieldsOfKind(format: RecordFormat, kind: FieldKind, path: string): readonly IndexField[] {
  switch (kind.name) {
    // Identifiers get the same mapping as arbitrary strings, because users choose them and their length is unlimited.
    case 'identifier':
    case 'string':
    case 'jsonText':
      return [[path, 'longKeyword']];
    case 'enumeration':
      return [[path, 'keyword']];
    case 'int':
    case 'long':
    case 'key':
    case 'keyOrCount':
      return [[path, 'long']];
    case 'boolean':
      return [[path, 'boolean']];
    case 'bytes':
    case 'document':
    case 'variant':
      return [[path, 'disabled']];
    // A list is mapped like its elements, because any field of an index may have several values.
    case 'list':
      return fieldsOfKind(format, kind.element, path);
    case 'object': {
      const inner = fieldsOfObject(format, kind.schema, `${path}.`);
      return inner.length === 0 ? [[path, 'disabled']] : [[path, 'object'], ...inner];
    }
  }
}
