// How the data-flow analysis combines the shapes of values, and compares them with those that a contract demands.
import { describe, expect, it } from 'vitest';
import {
  ANY_VARIABLES,
  asStored,
  BOOLEAN,
  fieldsOf,
  listOf,
  measured,
  mergeFields,
  NEVER,
  NULL,
  NUMBER,
  objectOf,
  patched,
  STRING,
  stringLiteral,
  TEMPORAL,
  union,
  UNKNOWN,
} from '../src/data-flow/shape.js';
import { misfits } from '../src/data-flow/violations/misfits.js';
import { DATA_FLOW_LIMITS } from '../src/limits.js';
import { fieldsFrom, partial, whole, written } from './written-shapes.js';

const only = (...constants) => ({ ...NUMBER, isInteger: true, constants: new Set(constants) });

describe('shapes', () => {
  const result = (shapes) => objectOf(fieldsFrom(shapes), 'decision');
  const open = measured({ ...NEVER, object: ANY_VARIABLES });

  it.each([
    ['1 | 2 | number | string', [only(1), only(2), STRING]],
    ['boolean | number', [only(1), BOOLEAN]],
    ['"a" | [number | string]', [listOf(NUMBER), listOf(STRING), stringLiteral('a')]],
    ['{a: number | string, b?: number}', [whole({ a: NUMBER, b: NUMBER }), whole({ a: STRING })]],
    ['{a??: number}', [whole({ 'a??': NUMBER }), whole({ a: NUMBER })]],
    ['{a: number, b?: number}', [whole({ a: NUMBER }), partial({ b: NUMBER })]],
    ['{a: number, b?: number, …}', [partial({ a: NUMBER }), partial({ a: NUMBER, b: NUMBER })]],
    ['{a: number, …unknown}', [whole({ a: NUMBER }), open]],
    ['result {a?: number}', [result({ a: NUMBER }), result({})]],
    ['{}', [result({}), whole({})]],
  ])('have the union %s', (type, shapes) => {
    expect(written(union(shapes))).toBe(type);
  });

  it('keep a restriction in their union only if all that it applies to have it', () => {
    const date = { ...STRING, format: 'date', times: ['date'] };
    expect(union([only(1), date])).toMatchObject({ isInteger: true, format: 'date', times: ['date'] });
    const { isInteger, format } = union([only(1), NUMBER, date, STRING]);
    expect(union([NUMBER, STRING]).times).toBeUndefined();
    expect([isInteger, format]).toEqual([undefined, undefined]);
    expect(union([{ ...listOf(NUMBER), isFiltered: true }, listOf(STRING)]).isFiltered).toBe(true);
  });

  it.each([
    ['{b: number}', whole({ b: NUMBER }), whole({ a: STRING })],
    ['{…unknown}', open, whole({ a: STRING })],
    ['{a: string, b: number}', partial({ b: NUMBER }), whole({ a: STRING })],
    ['{b: number, …unknown}', partial({ b: NUMBER }), UNKNOWN],
    ['{b: number, …unknown}', partial({ b: NUMBER }), open],
    [
      '{o: {a: string, b: number}}',
      partial({ o: partial({ b: NUMBER }) }),
      whole({ o: whole({ a: STRING }) }),
    ],
  ])('are %s after a mapping (%#)', (type, patch, old) => {
    expect(written(patched(patch, () => old))).toBe(type);
  });

  it('are built around paths, and are unknown where a path has an index', () => {
    const entries = ['a.x', 'a.y?', 'b.x?', 'c.x', 'c.0'].map((path) => [
      path.replace('?', '').split('.'),
      { shape: NUMBER, isOptional: path.endsWith('?') },
    ]);
    expect(written(objectOf(fieldsOf(entries, 'whole'), 'whole'))).toBe(
      '{a: {x: number, y?: number}, b?: {x?: number}, c: unknown}',
    );
  });

  it('of unrelated places are optional unless each place has them', () => {
    const places = [
      { a: NUMBER, b: NUMBER, c: NUMBER },
      { a: NULL, 'b?': NUMBER },
    ].map(fieldsFrom);
    expect(written(objectOf(mergeFields(places), 'whole'))).toBe(
      '{a: number | unknown, b?: number, c?: number}',
    );
  });

  it('have a string in place of a time when they are stored', () => {
    expect(written(asStored(union([TEMPORAL, NULL])))).toBe('null | string');
  });

  it('are unknown beyond their limits', () => {
    const { maxShapeDepth, maxShapeSize } = DATA_FLOW_LIMITS;
    const deepest = Array.from({ length: maxShapeDepth }).reduce((item) => listOf(item), NUMBER);
    const largest = listOf({ ...NUMBER, size: maxShapeSize - 1 });
    expect([deepest.depth, largest.size]).toEqual([maxShapeDepth, maxShapeSize]);
    expect([whole({ deepest }), whole({ largest })]).toEqual([UNKNOWN, UNKNOWN]);
  });
});

describe('a value that a contract demands', () => {
  const EITHER = union([NUMBER, STRING]);
  const NULLABLE = union([NUMBER, NULL]);
  const misfitsOf = (given, needed, isExact) =>
    [...misfits('x', given, needed, isExact)]
      .map(({ message, isUnproven }) => `${message}${isUnproven ? ' (unproven)' : ''}`)
      .join();

  it.each([
    [NUMBER, UNKNOWN, ''],
    [UNKNOWN, NUMBER, ''],
    [TEMPORAL, STRING, ''],
    [stringLiteral('a'), STRING, ''],
    [NULL, NULLABLE, ''],
    [partial({}), whole({ a: NUMBER }), ''],
    [whole({ 'a?': NUMBER }), whole({ a: NUMBER, 'b?': NUMBER }), ''],
    [stringLiteral('a'), NULLABLE, "'x' as a number, but gets a string."],
    [NUMBER, NULL, "'x' as null, but gets a number."],
    [NULLABLE, NUMBER, "'x' as a number, but it can be null. (unproven)"],
    [only(3), only(1, 2), "'x' to be 1 or 2, but it can be 3."],
    [listOf(STRING), listOf(NUMBER), "'x[]' as a number, but gets a string."],
    [{ ...listOf(EITHER), isFiltered: true }, listOf(NUMBER), ''],
    [whole({ a: STRING }), whole({ 'a?': NUMBER }), "'x.a' as a number, but gets a string."],
    [whole({}), whole({ a: NUMBER }), "'x.a', which is missing."],
  ])('is judged alike whether or not all its alternatives can occur (%#)', (given, needed, message) => {
    expect([misfitsOf(given, needed, true), misfitsOf(given, needed, false)]).toEqual([message, message]);
  });

  it.each([
    [EITHER, NUMBER, "'x' as a number, but gets a string. (unproven)"],
    [union([STRING, UNKNOWN]), NUMBER, "'x' as a number, but gets a string. (unproven)"],
    [only(1, 3), only(1, 2), "'x' to be 1 or 2, but it can be 3."],
    [listOf(EITHER), listOf(NUMBER), "'x[]' as a number, but gets a string. (unproven)"],
    [whole({ 'a??': NUMBER }), whole({ a: NUMBER }), "'x.a', which its writer may omit. (unproven)"],
  ])('is wrong only if all its alternatives can occur (%#)', (given, needed, message) => {
    expect([misfitsOf(given, needed, true), misfitsOf(given, needed, false)]).toEqual([message, '']);
  });
});
