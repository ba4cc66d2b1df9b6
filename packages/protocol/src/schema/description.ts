/**
 * The types of the schema language for stored objects. A schema is a function from the field builders (`Words`) to an object
 * literal, such as `object((field) => ({ version: field.int(-1), scopeKey: field.key() }))`. The TypeScript type, the defaults,
 * the binary form, the JSON form and the size of a value are all derived from its schema.
 */
import type { BatchReader } from '../codec/batch-reader.js';
import type { BatchWriter } from '../codec/batch-writer.js';
import type { JsonBytes } from '../codec/json-bytes.js';
import type { JsonDocument, JsonText } from '../json-text.js';
import type { Key } from '../key.js';
import type { RecordFormat, Since } from './since.js';

/** How a field is stored and written. */
export type FieldKind =
  | { readonly name: 'string' }
  /** A string that repeats inside a batch (id, type, name): written once, then referred to. */
  | { readonly name: 'identifier' }
  /** A safe integer. `int` and `long` are stored alike, and only document the intended range. */
  | { readonly name: 'int' }
  | { readonly name: 'long' }
  | { readonly name: 'key' }
  /** A key or a small number. No number below 2^45 is a key, so the JSON writer can distinguish the two. */
  | { readonly name: 'keyOrCount' }
  | { readonly name: 'boolean' }
  /** Binary data, which JSON shows as Base64. */
  | { readonly name: 'bytes' }
  /**
   * A field that holds an object as canonical JSON text. When a record is converted to JSON, the field appears as an object, not
   * as a string.
   */
  | { readonly name: 'document' }
  /** The canonical JSON text of any value, which a record's JSON embeds as a string. */
  | { readonly name: 'jsonText' }
  | { readonly name: 'enumeration'; readonly names: readonly string[] }
  | { readonly name: 'list'; readonly element: FieldKind }
  | { readonly name: 'object'; readonly schema: AnyObjectSchema }
  /** One of several objects, named by its type; null if there is none. */
  | { readonly name: 'variant'; readonly variants: Variants };

/** The objects that a variant may hold, by type. */
export type Variants = Readonly<Record<string, AnyObjectSchema>>;

/** Any object schema, where its fields do not matter. */
export type AnyObjectSchema = ObjectSchema<FieldMap>;

/** Names and descriptions of an object's fields, in the order of the binary and the JSON form. */
export type FieldMap = Readonly<Record<string, AnyField>>;

/** Whether a field must be given when a value is created, or has a default. */
export type Presence = 'required' | 'defaulted';

/** Description of a field that holds a `T`. */
export interface Field<T, P extends Presence> {
  readonly kind: FieldKind;
  readonly presence: P;
  /** The default value. It is undefined if and only if the field is required. */
  readonly defaultValue: T | undefined;
  readonly since: Since;
}

/** Any field, where its type does not matter. */
export type AnyField = Field<unknown, Presence>;

/** A field and its name. */
export type NamedField = readonly [name: string, field: AnyField];

/** A field builder. Called without arguments, it describes a required field; otherwise a field with the given default. */
export interface FieldWord<T> {
  (): Field<T, 'required'>;
  (defaultValue: T, since?: Since): Field<T, 'defaulted'>;
}

/** The field builders of the schema language, one for each kind of field. */
export interface Words {
  readonly string: FieldWord<string>;
  /** A string that repeats inside a batch: an id, a type, a name. */
  readonly identifier: FieldWord<string>;
  /** A 32-bit integer. */
  readonly int: FieldWord<number>;
  /** A 64-bit integer, limited to JavaScript's safe integers. */
  readonly long: FieldWord<number>;
  readonly key: FieldWord<Key>;
  /** A key or a small number. */
  readonly keyOrCount: FieldWord<number>;
  readonly boolean: FieldWord<boolean>;
  readonly bytes: FieldWord<Uint8Array>;
  /** Canonical JSON text of an object. */
  readonly document: FieldWord<JsonDocument>;
  /** Canonical JSON text of any value. */
  readonly jsonText: FieldWord<JsonText>;
  /** Describes a field whose value is one of the given names. */
  enumeration<const N extends readonly string[]>(names: N): Field<N[number], 'required'>;
  enumeration<const N extends readonly string[]>(
    names: N,
    defaultValue: N[number],
    since?: Since,
  ): Field<N[number], 'defaulted'>;
  /** Describes a list of objects. Every list is empty by default. */
  listOf<F extends FieldMap>(
    schema: ObjectSchema<F>,
    since?: Since,
  ): Field<readonly ValueOfFields<F>[], 'defaulted'>;
  keys(since?: Since): Field<readonly Key[], 'defaulted'>;
  keyLists(since?: Since): Field<readonly (readonly Key[])[], 'defaulted'>;
  ints(since?: Since): Field<readonly number[], 'defaulted'>;
  identifiers(since?: Since): Field<readonly string[], 'defaulted'>;
  /** Describes a required nested object. */
  object<F extends FieldMap>(schema: ObjectSchema<F>): Field<ValueOfFields<F>, 'required'>;
  /**
   * Describes a nested object with a default. The default is compared by identity, so use that same object for an unset field.
   */
  object<F extends FieldMap>(
    schema: ObjectSchema<F>,
    defaultValue: ValueOfFields<F>,
    since?: Since,
  ): Field<ValueOfFields<F>, 'defaulted'>;
  /** Describes a field that holds one of several object types, or null (the default). JSON shows the object without its type. */
  variant<V extends Variants>(variants: V, since?: Since): Field<VariantOf<V> | null, 'defaulted'>;
}

/** A pure function that describes an object by calling a field builder for each of its fields. */
export type Describe<F extends FieldMap> = (field: Words) => F;

/** A value of a variant: its type, and the object. */
export type VariantOf<V extends Variants> = {
  [N in keyof V & string]: { readonly type: N; readonly value: Infer<V[N]> };
}[keyof V & string];

/** Type of the values of an object with these fields. */
export type ValueOfFields<F extends FieldMap> = {
  readonly [N in keyof F]: F[N] extends Field<infer T, Presence> ? T : never;
};

type NamesWith<F extends FieldMap, P extends Presence> = {
  [N in keyof F]: F[N] extends Field<unknown, P> ? N : never;
}[keyof F];

/** The input of `create`: all required fields, and optionally the fields that have a default. */
export type InputOfFields<F extends FieldMap> = Pick<ValueOfFields<F>, NamesWith<F, 'required'>> &
  Partial<Pick<ValueOfFields<F>, NamesWith<F, 'defaulted'>>>;

/** The description of an object's fields, with the functions that create, encode and measure its values. */
export interface ObjectSchema<F extends FieldMap> {
  /** The description itself. To extend it: `object((field) => ({ ...schema.describe(field), more: field.key() }))`. */
  readonly describe: Describe<F>;
  readonly fields: readonly NamedField[];
  /**
   * Fields with a fixed value that appear in the JSON but are not stored, as JSON text by name. If the record format shows a
   * stored field of the same name, that field is written instead.
   */
  readonly jsonConstants: Readonly<Record<string, string>>;
  /** A value with every field: the given ones, and defaults for the rest. */
  create(input: InputOfFields<F>): ValueOfFields<F>;
  /** Returns a copy with some fields changed. On hot paths this is several times faster than an object spread. */
  with(original: ValueOfFields<F>, changes: Partial<ValueOfFields<F>>): ValueOfFields<F>;
  /** Writes the binary form. */
  encode(writer: BatchWriter, value: ValueOfFields<F>): void;
  /**
   * Decodes a value from its binary form.
   * @throws DecodeError if the bytes do not encode a value of this type.
   */
  decode(reader: BatchReader): ValueOfFields<F>;
  /**
   * Returns the exported JSON of a value, with the fields of the format (8.3 by default). 64-bit integers are plain number
   * literals.
   */
  toJson(value: ValueOfFields<F>, format?: RecordFormat): string;
  /** Converts the next binary value directly to JSON. The output is byte for byte the same as that of `toJson`. */
  readonly copyJson: Readonly<Record<RecordFormat, (source: BatchReader, target: JsonBytes) => void>>;
  /** Skips the next binary value. */
  skip(source: BatchReader): void;
  /** Returns a cheap upper bound of `measureSize`. */
  estimateSize(value: ValueOfFields<F>): number;
  /** Returns the size of the value in Zeebe's MessagePack form, which is the size that limits apply to. */
  measureSize(value: ValueOfFields<F>): number;
}

/** Type of the values that a schema describes. */
export type Infer<S> = S extends ObjectSchema<infer F> ? ValueOfFields<F> : never;

/** The type of the argument of a schema's `create`. */
export type InferInput<S> = S extends ObjectSchema<infer F> ? InputOfFields<F> : never;
