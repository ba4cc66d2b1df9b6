/** The field builders of the schema language. Each builder returns the description of one field. */
import type {
  AnyField,
  AnyObjectSchema,
  Field,
  FieldKind,
  FieldWord,
  NamedField,
  Presence,
  Variants,
  Words,
} from './description.js';
import { SINCE_8_3, type Since } from './since.js';

function describeField<T>(kind: FieldKind, defaultValue?: T, since: Since = SINCE_8_3): Field<T, Presence> {
  const presence = defaultValue === undefined ? 'required' : 'defaulted';
  return { kind, presence, defaultValue, since };
}

function word<T>(kind: FieldKind): FieldWord<T> {
  const describe = (defaultValue?: T, since?: Since): Field<T, Presence> =>
    describeField(kind, defaultValue, since);
  return describe as FieldWord<T>;
}

const DESCRIBING_WORDS = {
  string: word({ name: 'string' }),
  identifier: word({ name: 'identifier' }),
  int: word({ name: 'int' }),
  long: word({ name: 'long' }),
  key: word({ name: 'key' }),
  keyOrCount: word({ name: 'keyOrCount' }),
  boolean: word({ name: 'boolean' }),
  bytes: word({ name: 'bytes' }),
  document: word({ name: 'document' }),
  jsonText: word({ name: 'jsonText' }),
  enumeration: (names: readonly string[], defaultValue?: string, since?: Since) =>
    describeField({ name: 'enumeration', names }, defaultValue, since),
  listOf: (schema: AnyObjectSchema, since?: Since) => describeList({ name: 'object', schema }, since),
  keys: (since?: Since) => describeList({ name: 'key' }, since),
  keyLists: (since?: Since) => describeList({ name: 'list', element: { name: 'key' } }, since),
  ints: (since?: Since) => describeList({ name: 'int' }, since),
  identifiers: (since?: Since) => describeList({ name: 'identifier' }, since),
  object: (schema: AnyObjectSchema, defaultValue?: object, since?: Since) =>
    describeField({ name: 'object', schema }, defaultValue, since),
  variant: (variants: Variants, since?: Since) => describeField({ name: 'variant', variants }, null, since),
} as Words;

function describeList(element: FieldKind, since?: Since): Field<unknown, Presence> {
  return describeField({ name: 'list', element }, EMPTY_LIST, since);
}

/** The default of every list. */
export const EMPTY_LIST: readonly never[] = Object.freeze([]);

/** Runs a schema's describing function, and returns the fields with their names. */
export function describedFields(describe: (words: Words) => object): readonly NamedField[] {
  return Object.entries(describe(DESCRIBING_WORDS)) as readonly NamedField[];
}

/** Whether the field's default is an empty list or empty bytes. Such defaults are recognized by length, not by identity. */
export function hasEmptyDefault({ defaultValue }: AnyField): boolean {
  return Array.isArray(defaultValue) || defaultValue instanceof Uint8Array;
}

export function isDefault(field: AnyField, value: unknown): boolean {
  return hasEmptyDefault(field) ? (value as ArrayLike<unknown>).length === 0 : value === field.defaultValue;
}

/** Returns the source code of an expression that tests whether a field differs from its default, for generated functions. */
export function differsFromDefault(field: AnyField, valueCode: string, defaultCode: string): string {
  return hasEmptyDefault(field) ? `${valueCode}.length > 0` : `${valueCode} !== ${defaultCode}`;
}
