// How lists, maps and alternatives are read from a request, and how many of their errors are reported.
import { expect, it } from 'vitest';
import { variableEdits } from '../src/grevy/variable-edits.js';
import { MAX_REPORTED_PROPERTIES, MAX_TEXT_LENGTH, MAX_VALIDATION_ERRORS } from '../src/limits.js';
import { eitherOf, listOf, mapOf, object } from '../src/schema/composites.js';
import { integer } from '../src/schema/scalars.js';
import { Place, validationErrorsText } from '../src/schema/schema.js';

const EITHER = eitherOf(['a', object({ a: integer })], ['b', object({ b: integer })]);
const entries = (count: number) =>
  Object.fromEntries(Array.from({ length: count }, (_, n) => [`n${n}`, true]));

function read(schema, value: unknown, path = 'x') {
  const place = new Place(path);
  return { value: schema.read(JSON.stringify(value), place), errors: place.validationErrors };
}

it.each([
  ['Request property [x] cannot be parsed.', listOf(integer), {}],
  ['x has 3 entries, but at most 2 are allowed.', mapOf(integer, 2), entries(3)],
  [
    `x has a name of more than ${MAX_TEXT_LENGTH} characters.`,
    mapOf(integer),
    { ['n'.repeat(MAX_TEXT_LENGTH + 1)]: 1 },
  ],
  ['Request property [x] cannot be parsed.', EITHER, []],
  ['Only one of [a, b] is allowed at [x].', EITHER, { a: 1, b: 2 }],
  ['At least one of [a, b] is required at [x].', EITHER, { a: null }],
  ['No x[0].path provided.', variableEdits, [{ value: 1 }]],
  ['Request property [x[0]] cannot be parsed.', variableEdits, [1]],
])('rejects with: %s', (message, schema, value) => {
  expect(validationErrorsText(read(schema, value).errors)).toBe(message);
});

it('reads a map at its limits', () => {
  const value = { a: 1, ['n'.repeat(MAX_TEXT_LENGTH)]: 2 };
  expect(read(mapOf(integer, 2), value)).toEqual({ value: new Map(Object.entries(value)), errors: [] });
});

it.each([
  ['unknown properties', object({}), entries(MAX_REPORTED_PROPERTIES + 1), MAX_REPORTED_PROPERTIES],
  ['items', listOf(integer), Array(MAX_VALIDATION_ERRORS + 1).fill(true), MAX_VALIDATION_ERRORS],
  ['entries', mapOf(integer), entries(MAX_VALIDATION_ERRORS + 1), MAX_VALIDATION_ERRORS],
])('reports only the first errors of many %s', (_, schema, value, count) => {
  expect(read(schema, value).errors).toHaveLength(count);
});
