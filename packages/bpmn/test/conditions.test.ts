// The parts of the search for overlapping conditions: what a condition compares, which values are tried, and what follows from them.
import { compile, textOf } from '@grevy/feel';
import { describe, expect, it } from 'vitest';
import { Budget } from '../src/data-flow/budget.js';
import { areDisjoint, mayContain } from '../src/data-flow/conditions/bounds.js';
import { candidatesOf } from '../src/data-flow/conditions/candidates.js';
import { requiredPathsOf } from '../src/data-flow/conditions/comparisons.js';
import { Condition } from '../src/data-flow/conditions/condition.js';
import { thresholdsOverlap } from '../src/data-flow/conditions/thresholds.js';
import {
  BOOLEAN,
  listOf,
  NUMBER,
  objectOf,
  scalar,
  STRING,
  stringLiteral,
  UNKNOWN,
} from '../src/data-flow/shape.js';

const conditionOf = (text: string) => new Condition({ text, compiled: compile(text).expression });

/** `x ~ 5` is a comparison in which the order matters, and `count x` compares the count of `x`. */
function comparisonsOf(text: string) {
  const { all, isExact, comparesVariables } = conditionOf(text).comparisons;
  const read = all.map(
    ({ path, of, isOrdered, constant }) =>
      `${of === 'value' ? '' : `${of} `}${path} ${isOrdered ? '~' : '='} ${textOf(constant)}`,
  );
  return [read.join(', '), isExact ? 'exact' : comparesVariables ? 'between variables' : 'inexact'];
}

it.each([
  ['true', '', 'exact'],
  ['x = 1 or y != 2', 'x = 1, y = 2', 'exact'],
  ['5 < order.total', 'order.total ~ 5', 'exact'],
  ['if a then b else not(c)', 'a = true, b = true, c = true', 'exact'],
  ['x between 1 and 2', 'x ~ 1, x ~ 2', 'exact'],
  ['x in (1, 2)', 'x = 1, x = 2', 'exact'],
  ['x in (1, > 2)', 'x ~ 1, x ~ 2', 'exact'],
  ['x in [1, [2..3]]', 'x ~ 1, x ~ 2, x ~ 3', 'exact'],
  ['is defined(x)', 'x = null', 'exact'],
  ['(x > 1) = true', 'x ~ 1', 'exact'],
  ['not(x) = true', 'x = true', 'exact'],
  ['1 = 2', '', 'exact'],
  ['x = 123456789012', 'x = 123456789012', 'exact'],
  ['x in (1, 1234567890123)', 'x = 1, x = 1234567890123', 'inexact'],
  ['x = @"2027-01-01"', 'x = 2027-01-01', 'inexact'],
  ['x[1] = 1', '', 'inexact'],
  ['`a.b` = 1 or a.`b.c` = 1', '', 'inexact'],
  ['"a" in tags', 'items tags = "a"', 'inexact'],
  ['5 in (> x)', 'x ~ 5', 'inexact'],
  ['list contains(tags, "a")', 'items tags = "a"', 'inexact'],
  ['list contains([1, 2], x)', 'x = 1, x = 2', 'inexact'],
  ['is empty(x)', 'count x = 0', 'inexact'],
  ['is empty(list: x)', 'count x = 0', 'inexact'],
  ['starts with(x, "a")', 'x = true, x = "a"', 'inexact'],
  ['-x = 5', 'x ~ 5, x ~ 0, x ~ 1000000000', 'inexact'],
  ['x + y = "a"', 'x ~ "a", y ~ "a"', 'inexact'],
  ['abs(number(x)) > 5', 'text x ~ 5', 'inexact'],
  ['date(x) > @"2027-01-01"', 'text x ~ 2027-01-01', 'inexact'],
  ['date(x) > today()', 'text x ~ "2000-01-01", text x ~ "2200-01-01"', 'between variables'],
  ['x between 5 and y', 'x ~ 5, x ~ 1, y ~ 1', 'between variables'],
])('%s has the comparisons "%s", and is %s', (text, comparisons, kind) => {
  expect(comparisonsOf(text)).toEqual([comparisons, kind]);
});

it.each([
  ['a and b > 1 and 1 = c.d', ['a', 'b', 'c.d']],
  ['a between 1 and 2 and b in (1, 2)', ['a', 'b']],
  ['a or b', []],
  ['a != 1 and b = null and c = d', []],
  ['a in (1, true) and b in (1, null)', []],
])('%s is never true without %j', (text, paths) => {
  expect(requiredPathsOf(conditionOf(text).node)).toEqual(paths);
});

describe('the values that are tried', () => {
  const triedFor = (text: string, shape?) =>
    candidatesOf('x', conditionOf(text).comparisons.all, false, shape)
      .all.map((candidate) => candidate.text.replace('x = ', ''))
      .join(' ');

  it.each([
    ['x', 'true false null {}'],
    ['x = null', 'null {}'],
    ['x in (5, 1, 5, 2)', '1 2 5 1.5 3 6 0 null {}'],
    ['x > 1.5', '1.5 2 1 null {}'],
    ['x = "other"', '"other" "other?" null {}'],
    ['x > "k" or x = "k"', '"k" "ka" "" "k\\u0000" null {}'],
    ['number(x) > 5', '"5" "6" "4" null {}'],
    ['date(x) > @"2027-01-31"', '"2027-01-31" "2027-02-01" "2027-01-30" null {}'],
    ['time(x) > @"09:00:00"', '"09:00:00" "10:00:00" "08:00:00" null {}'],
    ['count(x) > 0 or count(x) > 0.5', 'count(x) = 0 count(x) = 1 null {}'],
    ['count(x) > 1000000', 'null {}'],
    ['string length(x) = 0', 'string length(x) = 0 string length(x) = 1 null {}'],
  ])('for %s are %s', (text, tried) => {
    expect(triedFor(text)).toBe(tried);
  });

  it.each([
    ['anything', UNKNOWN, '1.5 2 1 "a" "aa" "" "a\\u0000" true false count(x) = 0 count(x) = 1 null {}'],
    ['an integer', { ...NUMBER, isInteger: true }, '2 1'],
    ['a number or null', scalar('number', 'null'), '1.5 2 1 null'],
    ['one of some numbers', { ...NUMBER, constants: new Set([7]) }, '7'],
    ['one string', stringLiteral('a'), '"a"'],
    ['only true', { ...BOOLEAN, constants: new Set([true]) }, 'true'],
    ['a list', listOf(STRING), 'count(x) = 0 count(x) = 1'],
    ['an object', objectOf(new Map(), 'partial'), '{}'],
  ])('fit a contract that allows %s', (_, shape, tried) => {
    expect(triedFor('x > 1.5 or x = "a" or x or is empty(x)', shape)).toBe(tried);
  });

  it('are any value if the contract allows none that is compared', () => {
    expect(triedFor('x = "a"', NUMBER)).toBe('x != null');
  });
});

it.each([
  ['x < 1', 'x > 2', 'disjoint'],
  ['x = 10', 'x in (8, 9)', 'disjoint'],
  ['x in ("b", "a")', 'x = "c"', 'disjoint'],
  ['x = 1', 'x = "1"', 'disjoint'],
  ['x in (9, 10)', 'x = 10', 'may contain'],
  ['x in ("b", "a")', 'x = "a"', 'may contain'],
  ['x != "a"', 'x = "z"', 'may contain'],
  ['x > 1', 'x > 5', 'may contain'],
  ['x = 1', 'y = 2', 'may contain'],
  ['abs(x) = 1', 'x = 5', 'may contain'],
  ['x > 5', 'x > 1', 'neither'],
  ['x < 1', 'x < 5', 'neither'],
  ['x <= 1', 'x >= 1', 'neither'],
])('the bounds of %s and %s: %s', (outer, inner, expected) => {
  const [one, other, budget] = [conditionOf(outer), conditionOf(inner), new Budget()];
  const relation = mayContain(one, other, budget) ? 'may contain' : 'neither';
  expect(areDisjoint(one, other, budget) ? 'disjoint' : relation).toBe(expected);
  expect(areDisjoint(other, one, budget)).toBe(expected === 'disjoint');
});

it.each([
  ['count(a[b > 1]) > 3', '5 > count(a[b > 1])', true],
  ['count(a) < 3', 'count(a) < 5', true],
  ['count(a) > 3', '4 > count(a)', false],
  ['count(a[b > 1]) > 3', 'count(a[b > 2]) > 3', false],
  ['count(a) != "3"', 'count(a) > 3', false],
  ['a', 'a', false],
])('a whole number meets both %s and %s: %s', (one, other, expected) => {
  expect(thresholdsOverlap(conditionOf(one).node, conditionOf(other).node)).toBe(expected);
});

it.each([
  ['x = 1', true],
  ['x', null],
  ['today() > @"2000-01-01"', true],
  ['today() > @"2050-01-01"', null],
  ['x = 1 and abs(random number()) < 0.5', null],
])('%s has the result %s on every day', (text, result) => {
  expect(conditionOf(text).resultWith(() => 1, new Budget())).toBe(result);
});
