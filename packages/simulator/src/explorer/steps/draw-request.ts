/** Generates a random request from the schema of its operation. The fields that must be consistent come from an `Intention`. */
import type { Json, Request, RestRequest } from '../product.js';
import { type JsonSchema, propertyOf, resolved } from '../request-schema.js';
import { drawFieldValue } from './field-values.js';
import type { Decided, Fields } from './intention.js';
import type { DrawnOperation } from './operations.js';
import type { Situation } from './situation.js';

type JsonObject = Readonly<Record<string, Json>>;

/** The probability that a generated request includes an optional field, provided that the random seed enables that field. */
const SHARE_OF_OPTIONAL_FIELDS = 0.3;
/**
 * An object with more properties than this is assumed to be a search filter. It gets fewer optional fields, because a filter with
 * many conditions would match nothing.
 */
const MANY_PROPERTIES = 8;

export function drawRequest(situation: Situation, operation: DrawnOperation, fields: Fields): Request {
  const draw = (schema: JsonSchema | undefined) => schema && drawObject(situation, schema, fields);
  const [path = {}, query = {}, body] = [operation.path, operation.query, operation.body].map(draw);
  if (operation.api === 'grpc') return { api: 'grpc', operation: operation.name, body: body ?? {} };
  return {
    api: 'rest',
    operation: operation.name,
    ...(Object.keys(path).length > 0 && { path: textsOf(path) }),
    ...(Object.keys(query).length > 0 && { query: textsOf(query) }),
    ...(body !== undefined && (operation.isMultipart ? { parts: partsOf(body) } : { body })),
  };
}

function drawObject(situation: Situation, schema: JsonSchema, fields: Fields): JsonObject {
  const { dice } = situation;
  if (schema.oneOf !== undefined)
    return drawObject(situation, alternativeOf(situation, schema, fields), fields);
  const names = Object.keys(schema.properties ?? {});
  const share = SHARE_OF_OPTIONAL_FIELDS * Math.min(1, MANY_PROPERTIES / names.length);
  const isPresent = (name: string): boolean => {
    if (name in fields) return fields[name] !== undefined;
    return schema.required?.includes(name) === true || dice.uses(`field ${name}`, share);
  };
  return Object.fromEntries(
    names
      .filter(isPresent)
      .map((name) => [name, drawValue(situation, propertyOf(schema, name), name, fields[name])]),
  );
}

/** Picks one alternative of a `oneOf` schema, preferring those whose required fields are all given in `fields`. */
function alternativeOf({ dice }: Situation, { oneOf = [] }: JsonSchema, fields: Fields): JsonSchema {
  const alternatives = oneOf.map(resolved);
  const fitting = alternatives.filter(({ required }) =>
    required?.every((name) => fields[name] !== undefined),
  );
  return dice.anyOf(fitting) ?? dice.oneOf(alternatives);
}

/**
 * Generates the value of a field. A given value is converted to the form that the schema requires, which differs between REST and
 * gRPC.
 */
function drawValue(
  situation: Situation,
  schema: JsonSchema,
  name: string,
  decided: Decided | undefined,
): Json {
  const { dice } = situation;
  if (schema.type === 'array') {
    const items = isList(decided) ? decided : dice.times(1, 2, () => undefined);
    return items.map((item) => drawValue(situation, resolved(schema.items), name, item));
  }
  // A filter field uses its first alternative, the plain value. Operators are exercised by the search oracle.
  const plain = resolved(schema.oneOf?.[0]);
  if (schema.oneOf !== undefined && plain.properties === undefined)
    return drawValue(situation, plain, name, decided);
  // gRPC wraps an optional list in a message.
  if (isList(decided) && schema.properties !== undefined)
    return drawObject(situation, schema, { values: decided });
  if (schema.properties !== undefined || schema.oneOf !== undefined)
    return drawObject(situation, schema, isFields(decided) ? decided : {});
  // `from` is a date in a filter, but an offset in a page.
  const isOffset = name === 'from' && schema.type === 'integer';
  const named = schema.enum === undefined && !isOffset ? drawFieldValue(situation, name) : undefined;
  const value = decided ?? named ?? drawScalar(situation, schema);
  const text = JSON.stringify(value);
  // gRPC takes variables as JSON text.
  return schema.type === 'string' && typeof value === 'object' ? text : (JSON.parse(text) as Json);
}

function drawScalar({ dice }: Situation, schema: JsonSchema): Json {
  if (schema.enum !== undefined) return dice.oneOf(schema.enum);
  if (schema.type === 'boolean') return dice.chance(0.5);
  if (schema.type === 'integer') return dice.oneOf([1, 1, 2, 2, 10, 0, -1]);
  return schema.type === 'object' ? {} : dice.oneOf(['a', 'a', 'b']);
}

function isList(value: Decided | undefined): value is readonly Decided[] {
  return Array.isArray(value);
}

function isFields(value: Decided | undefined): value is Fields {
  return typeof value === 'object' && value !== null && !isList(value);
}

function textOf(value: Decided): string {
  return typeof value === 'string' ? value : JSON.stringify(value);
}

function textsOf(values: JsonObject): Record<string, string> {
  return Object.fromEntries(Object.entries(values).map(([name, value]) => [name, textOf(value)]));
}

/** Converts a body to multipart form parts. A list becomes several parts with the same name. */
function partsOf(body: JsonObject): NonNullable<RestRequest['parts']> {
  return Object.entries(body).flatMap(([name, value]) =>
    (isList(value) ? value : [value]).map((item) => ({
      name,
      ...(name.startsWith('file') && { fileName: 'note.txt' }),
      text: textOf(item),
    })),
  );
}
