// The expressions in the texts of forms.
import { describe, expect, it } from 'vitest';
import { evaluate } from '../src/forms/form-feel.js';
import { invalidEntry } from '../src/forms/form-values.js';

const DATA = {
  a: 0.1,
  items: [{ amount: 129.9 }, { amount: 912.2 }],
  name: ' Ann ',
  none: null,
  rate: '0.1000000000',
  long: { __digits: '9007199254740993' },
  wrong: invalidEntry(['1,2,3'], 'Enter a number.'),
};

describe('expressions in forms', () => {
  it.each([
    ['floor((a + 0.7) * 10)', 8],
    ['sum(items.amount)', 1042.1],
    ['1000.1 - 1000', 0.1],
    ['0.1 + 0.2 - 0.3', 0],
    ['for item in items return {gross: item.amount * 1.1}', [{ gross: 142.89 }, { gross: 1003.42 }]],
    ['"Total: " + string(sum(items.amount))', 'Total: 1042.1'],
    ['string(1 / 3)', '0.3333333333333333'],
    ['"Parcel: " + if a > 1 then "freight" else "post"', 'Parcel: post'],
    ['rate', '0.1000000000'],
    ['long + 2', { __digits: '9007199254740995' }],
    ['long + 0.5', { __digits: '9007199254740993.5' }],
    ['date("2026-01-31") + duration("P1M")', '2026-02-28'],
  ])('calculates %s', (expression, value) => {
    expect(evaluate(expression, DATA).value).toEqual(value);
  });

  it.each([
    ['uuid()', expect.stringMatching(/^[\da-f-]{36}$/)],
    ['trim(name)', 'Ann'],
    ['get or else(none, "nobody")', 'nobody'],
    ['is defined(name)', true],
    ['is empty(items)', false],
    ['is blank(" ")', true],
    ['to json(items[1])', '{"amount":129.9}'],
    ['extract("a1 b22", "[0-9]+")', ['1', '22']],
    ['unknown(1)', null],
    ['wrong', null],
    ['', null],
  ])('evaluates %s', (expression, value) => {
    expect(evaluate(expression, DATA).value).toEqual(value);
  });

  it('reports an expression that nobody can read', () => {
    expect(() => evaluate('1 +', DATA)).toThrow("failed to parse expression '1 +'");
  });
});
