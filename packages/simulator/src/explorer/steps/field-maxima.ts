/** Fills one string or list of a request up to the maximum length that its schema allows. */
import { MAX_LIST_ITEMS, MAX_TEXT_LENGTH } from '@grevy/api';
import type { Dice } from '../dice.js';
import { MAX_FILLED_FIELD_BYTES } from '../limits.js';
import type { Json } from '../product.js';
import { type JsonSchema, propertyOf, resolved } from '../request-schema.js';
import type { Action } from '../scenario.js';
import { DRAWN_OPERATIONS } from './operations.js';

type JsonObject = Readonly<Record<string, Json>>;

const SHARE_OF_FILLED_REQUESTS = 0.3;
const FILLERS = ['a', 'a.', '*a', 'a ', '9', '\\', 'ä'];
/** Matches the strings that must not be padded: key placeholders, the JSON text of gRPC fields, and numbers. */
const NO_FREE_TEXT = /^[${\d]/;

export function withFieldAtMaximum(action: Action, dice: Dice): Action {
  if (action.kind !== 'call' || !dice.chance(SHARE_OF_FILLED_REQUESTS)) return action;
  const { request } = action;
  if (!isObject(request.body)) return action;
  const schema = DRAWN_OPERATIONS.find(({ name }) => name === request.operation)?.body ?? {};
  const body = dice.anyOf(filledObjects(request.body, schema, dice.oneOf(FILLERS)));
  return body === undefined ? action : { ...action, request: { ...request, body } };
}

/** Returns one copy of the value for each field that can be filled, with that field at its maximum size. */
function filledValues(value: Json, schema: JsonSchema, filler: string): Json[] {
  const { type, oneOf, items, maxLength = MAX_TEXT_LENGTH, maxItems = MAX_LIST_ITEMS } = schema;
  if (isObject(value)) return filledObjects(value, schema, filler);
  if (oneOf !== undefined) return filledValues(value, resolved(oneOf[0]), filler);
  if (typeof value === 'string') {
    const isFree = type === 'string' && !(schema.enum ?? schema.format) && !NO_FREE_TEXT.test(value);
    return isFree ? [value.padEnd(Math.min(maxLength, MAX_FILLED_FIELD_BYTES), filler)] : [];
  }
  const [first] = typeof value === 'object' && value !== null && type === 'array' ? value : [];
  if (first === undefined) return [];
  const length = Math.min(maxItems, MAX_FILLED_FIELD_BYTES / JSON.stringify(first).length);
  return [
    Array.from({ length }, () => first),
    ...filledValues(first, resolved(items), filler).map((item) => [item]),
  ];
}

function filledObjects(object: JsonObject, schema: JsonSchema, filler: string): JsonObject[] {
  if (schema.oneOf !== undefined)
    return schema.oneOf.flatMap((each) => filledObjects(object, resolved(each), filler));
  return Object.entries(object).flatMap(([name, value]) =>
    filledValues(value, propertyOf(schema, name), filler).map((filled) => ({ ...object, [name]: filled })),
  );
}

function isObject(value: Json | undefined): value is JsonObject {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
