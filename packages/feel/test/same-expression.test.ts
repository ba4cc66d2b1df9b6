import { expect, it } from 'vitest';
import { MAX_EXPRESSION_LENGTH } from '../src/limits.js';
import { isSameExpression, readExpression } from '../src/syntax.js';

it.each([
  ['x+y', ' x +\n y // the sum'],
  ['x + y * z', '((x) + (y * /* each */ z))'],
  ['a - b - c', '(a - b) - c'],
  ['a and b and c', '(a and (b)) and (c)'],
  ['x = null', '(x) = (null)'],
  ['a.b.c[1]', '((a).b).c[(1)]'],
  ['{a:f(x,y)}', '{ "a": f( (x), `y` ) }'],
  ['if a>1 then [1,2] else @"P1D"', 'if (a > 1) then ([1, 2]) else (@"P1D")'],
])('%j is the same expression as %j', (a, b) => {
  expect(isSameExpression(a, b)).toBe(true);
});

it.each([
  ['x + y', 'y + x'],
  ['(x + y) * z', 'x + y * z'],
  ['a - (b - c)', 'a - b - c'],
  ['(a or b) and c', 'a or b and c'],
  ['"a b"', '"a  b"'],
  ['"/* a */"', '"/* b */"'],
  ['1', '"1"'],
  ['null', '"null"'],
  ['@"P1D"', '"P1D"'],
  ['@"2030-01-01T10:00:00@Europe/Berlin"', '@"2030-01-01T10:00:00+01:00"'],
  ['12345678901234567890.1', '12345678901234567890.2'],
  ['f([1..2])', 'f(([1..2]))'],
  ['x +', 'x+'],
])('%j is another expression than %j', (a, b) => {
  expect(isSameExpression(a, b)).toBe(false);
});

it('reads an expression up to the longest length', { tags: 'long' }, () => {
  const [longest, tooLong] = [0, 1].map((more) => '1'.padEnd(MAX_EXPRESSION_LENGTH + more));
  expect([isSameExpression(longest, '1'), isSameExpression(tooLong, '1')]).toEqual([true, false]);
  expect(readExpression(tooLong).failure.message.split(': ').at(-1)).toBe(
    'The expression is longer than 1000000 characters',
  );
});
