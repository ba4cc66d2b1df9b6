/** The schemas of objects and lists. */
import { documentEntries, JsonList, type JsonDocument, type JsonText } from '@grevy/protocol';
import { errorMessageOf } from '@grevy/protocol/error-reason';
import { MAX_LIST_ITEMS, MAX_REPORTED_PROPERTIES, MAX_TEXT_LENGTH } from '../limits.js';
import { isEmptyJson } from './empty-json.js';
import {
  named,
  REQUEST_MAXIMUM,
  type Components,
  type Place,
  type Read,
  type Schema,
  type Shape,
} from './schema.js';

export type Fields = Readonly<Record<string, Schema<unknown>>>;
export type ReadFields<F extends Fields> = { readonly [Name in keyof F]: Read<F[Name]> };

/** How a schema treats a property that the contract does not know. */
export type UnknownFields =
  /** An unknown property is accepted if it is empty, because newer clients send empty values for unused fields. */
  | 'allowed if empty'
  /**
   * Every unknown property is rejected. In a filter, even an empty value is a condition, and ignoring it could make an operation
   * match everything.
   */
  | 'refused'
  /** Unknown properties are ignored. This is used only where the API contract requires it. */
  | 'ignored';

export interface ObjectSchema<F extends Fields> extends Schema<ReadFields<F>> {
  readonly fields: F;
}

export function object<F extends Fields>(
  fields: F,
  unknownFields: UnknownFields = 'allowed if empty',
): ObjectSchema<F> {
  /** The list is built at the first request, because most schemas never read a request. */
  let schemas: readonly (readonly [string, Schema<unknown>])[] | undefined;
  return {
    fields,
    read: (json, place) => {
      const properties = propertiesOf(json, place);
      if (properties === undefined) return undefined;
      checkProperties(properties, fields, unknownFields, place);
      const values: Record<string, unknown> = {};
      for (const [name, schema] of (schemas ??= Object.entries(fields))) {
        values[name] = propertyValue(schema, properties.get(name), place, name);
      }
      return values as ReadFields<F>;
    },
    shape: (components) => shapeOfFields(fields, unknownFields, components),
  };
}

/** Describes an object that the OpenAPI document lists under its own name. */
export function namedObject<F extends Fields>(
  name: string,
  fields: F,
  unknownFields?: UnknownFields,
): Schema<ReadFields<F>> {
  return named(name, object(fields, unknownFields));
}

/** Returns the properties of a JSON object by name, or undefined if the JSON is not an object. */
export function propertiesOf(json: JsonText, place: Place): ReadonlyMap<string, JsonText> | undefined {
  if (!json.startsWith('{')) return place.unreadable();
  return new Map(documentEntries(json as JsonDocument));
}

/** Rejects unknown properties, unless `unknownFields` allows them or the operation tolerates them. */
export function checkProperties(
  properties: ReadonlyMap<string, JsonText>,
  fields: Fields,
  unknownFields: UnknownFields,
  place: Place,
): void {
  for (const [name, json] of properties) {
    if (place.validationErrors.length >= MAX_REPORTED_PROPERTIES) return;
    if (unknownFields === 'ignored' || Object.hasOwn(fields, name)) continue;
    const { path, isTolerated } = place.property(name);
    if (!isTolerated && (unknownFields === 'refused' || !isEmptyJson(json))) {
      place.invalid(errorMessageOf('UNKNOWN_PROPERTY', path, knownNames(fields)));
    }
  }
}

export function knownNames(fields: Fields): string {
  return Object.keys(fields).join(', ') || 'none';
}

function propertyValue(
  schema: Schema<unknown>,
  json: JsonText | undefined,
  owner: Place,
  name: string,
): unknown {
  if (json === undefined || (json === 'null' && schema.readsNull !== true)) {
    const { whenAbsent } = schema;
    if (whenAbsent !== undefined) return whenAbsent.value;
  }
  const place = owner.property(name);
  return json === undefined ? place.invalid(`No ${place.path} provided`) : schema.read(json, place);
}

export function shapeOfFields(fields: Fields, unknownFields: UnknownFields, components: Components): Shape {
  const entries = Object.entries(fields);
  const required = entries.filter(([, schema]) => schema.whenAbsent === undefined).map(([name]) => name);
  return {
    type: 'object',
    properties: Object.fromEntries(entries.map(([name, schema]) => [name, schema.shape(components)])),
    ...(required.length === 0 ? {} : { required }),
    ...(unknownFields === 'refused' ? { additionalProperties: false } : {}),
  };
}

/** Returns the schema of a list. In a request it has at most `maxItems`, by default `MAX_LIST_ITEMS`; responses may have more. */
export function listOf<T>(item: Schema<T>, maxItems?: number): Schema<readonly T[]> {
  return {
    read: (json, place) => {
      const list = JsonList.of(json);
      if (list === undefined) return place.unreadable();
      if (!place.admitItems(list.size, maxItems ?? MAX_LIST_ITEMS, 'items')) return undefined;
      return list.items.flatMap((each, index) => {
        const value = place.hasEnoughErrors ? undefined : item.read(each, place.item(index));
        return value === undefined ? [] : [value];
      });
    },
    shape: (components) => ({
      type: 'array',
      items: item.shape(components),
      ...(maxItems === undefined ? { [REQUEST_MAXIMUM]: MAX_LIST_ITEMS } : { maxItems }),
    }),
  };
}

/** An object whose properties have any names. */
export function mapOf<T>(value: Schema<T>, maxEntries = MAX_LIST_ITEMS): Schema<ReadonlyMap<string, T>> {
  return {
    read: (json, place) => {
      const properties = [...(propertiesOf(json, place) ?? [])];
      if (!place.admitItems(properties.length, maxEntries, 'entries')) return undefined;
      if (properties.some(([name]) => name.length > MAX_TEXT_LENGTH))
        return place.invalid(`${place.path} has a name of more than ${MAX_TEXT_LENGTH} characters`);
      const entries = properties.flatMap(([name, each]) => {
        const read = place.hasEnoughErrors ? undefined : value.read(each, place.property(name));
        return read === undefined ? [] : [[name, read] as const];
      });
      return new Map(entries);
    },
    shape: (components) => ({ type: 'object', additionalProperties: value.shape(components) }),
  };
}

/** A schema for one of two kinds of object. The identifying property that is present selects the kind. */
export function eitherOf<A extends Fields, B extends Fields>(
  first: readonly [property: string, schema: Schema<ReadFields<A>>],
  second: readonly [property: string, schema: Schema<ReadFields<B>>],
): Schema<ReadFields<A> | ReadFields<B>> {
  const names = `[${first[0]}, ${second[0]}]`;
  return {
    read: (json, place) => {
      const properties = propertiesOf(json, place);
      if (properties === undefined) return undefined;
      const [isFirst, isSecond] = [first, second].map(
        ([name]) => (properties.get(name) ?? 'null') !== 'null',
      );
      if (isFirst === isSecond) {
        const validationError =
          isFirst === true ? `Only one of ${names} is allowed` : `At least one of ${names} is required`;
        return place.invalid(place.path === '' ? validationError : `${validationError} at [${place.path}]`);
      }
      return isFirst === true ? first[1].read(json, place) : second[1].read(json, place);
    },
    shape: (components) => ({ oneOf: [first[1].shape(components), second[1].shape(components)] }),
  };
}
