import { expect, it } from 'vitest';
import { isSameExpression } from '../src/syntax.js';

it.each([
  ['x+y', ' x +\n y // the sum'],
  ['x + y * z', '((x) + (y * /* each */ z))'],
  ['a - b - c', '(a - b) - c'],
  ['a and b and c', '(a and (b)) and (c)'],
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
  ['@"P1D"', '"P1D"'],
  ['@"2030-01-01T10:00:00@Europe/Berlin"', '@"2030-01-01T10:00:00+01:00"'],
  ['12345678901234567890.1', '12345678901234567890.2'],
  ['f([1..2])', 'f(([1..2]))'],
  ['x +', 'x+'],
])('%j is another expression than %j', (a, b) => {
  expect(isSameExpression(a, b)).toBe(false);
});
