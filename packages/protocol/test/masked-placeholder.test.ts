// Which values of a variable a mask hides (ADR 312).
import { expect, it } from 'vitest';
import { scalarsOf } from '../src/masked-placeholder.js';

it('lists the strings and numbers of a variable, and marks those below a masked name', () => {
  const json = '{"name":"Ann","isNew":true,"note":null,"card":{"numbers":[4111,false]}}';
  expect(new Set(scalarsOf([['customer', json]], /^card$/))).toEqual(
    new Set([
      { variable: 'customer', text: 'Ann', isMasked: false },
      { variable: 'customer', text: '4111', isMasked: true },
    ]),
  );
});
