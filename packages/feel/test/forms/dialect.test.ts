// What the comparison with feelin cannot show: other time zones, limits, names, and the sentences about differences.
import { expect, it } from 'vitest';
import {
  compileFormExpression,
  compileFormUnaryTests,
  formDialectDifferences,
  formValueToJson,
} from '../../src/forms/index.js';
import { STEPS_PER_MS } from '../../src/index.js';
import { RUNTIME } from '../evaluate.js';

const VARIABLES = { day: '2024-02-29', return: '2024-03-02', text: 'a'.repeat(100_000) };

function evaluate(text: string, zone = RUNTIME.zone) {
  const budget = { steps: 20 * STEPS_PER_MS };
  return compileFormExpression(text).expression.evaluate((name) => VARIABLES[name], {
    ...RUNTIME,
    zone,
    budget,
  });
}

it.each([
  ['date(day) = today() and date(day) < now()', 'true'],
  ['includes([date(day)..date(return)], now())', 'true'],
  ['time("09:00+02:00") - time("17:30")', '"-PT8H30M"'],
  ['date and time("2024-03-01T06:00:00.5-05:00") - date(day)', '"P1DT6H0.5S"'],
  ['string(9007199254740993 + 0)', '"9007199254740993"'],
  ['{days between: function(a, b) b - a, r: days between(1, 3)}.r', '2'],
  [' ', 'null'],
])('stores the same for %s in each zone', (text, json) => {
  for (const zone of ['America/Los_Angeles', 'Asia/Kolkata'])
    expect(formValueToJson(evaluate(text, zone).value)).toEqual({ ok: true, json });
});

it('never meets a blank condition', () => {
  expect(compileFormUnaryTests(' ').expression.evaluate(() => undefined, RUNTIME, null).value).toBe(false);
});

it('knows the variables that an expression reads', () => {
  const { expression } = compileFormExpression('for o in orders, l in o.lines return l.price * tax rate');
  expect(expression.freeNames).toEqual(['orders', 'tax rate']);
});

it.each(['not paid', 'a AND b', 'if a', 'a == 1'])('rejects the mistake %s', (text) => {
  expect(compileFormUnaryTests(text).ok).toBe(false);
});

it.each(['1 = ', '1 + if true then 1 else ', 'for a in '])('limits the nesting of %s', (part) => {
  expect(compileFormExpression(`${part.repeat(5_000)}1`).failure.message).toContain('levels deep');
});

it.each([
  'string length(text)',
  'substring(text, 5, 1)',
  'text > 1',
  'string([text])',
  'modulo(1, 0)',
  'some a in 1..99, b in 1..a satisfies false',
])('charges for %s', (work) => {
  expect(evaluate(`for i in 1..1000 return ${work}`).failure).toContain('more steps than its budget');
});

it.each([
  ['trim(name)', "'trim'"],
  ['rows[contains(name, "a")]', "Add '= true'"],
  ['(date(back) - date(trip)).days', "'days'"],
  ['now().monthLong', "no property 'monthLong'"],
  ['today() + duration("P1M2D")', 'mixes months'],
  ['duration("P1D") * nights', 'multiplied'],
  ['date(2027, month + 1, 1)', 'out of range'],
  ['max(date(trip), today())', 'only numbers'],
])('names what differs from form-js in %s', (text, words) => {
  expect(formDialectDifferences(text)).toEqual([expect.stringContaining(words)]);
});

it.each([
  '(date and time(last) - date and time(first)) / duration("PT1H") * rate',
  '(date(back) - date(trip)) / @"P1D"',
  'date(trip) > now() and today().year > 2000',
  'sum(rows[price > 1].price)',
  '{trim: function(a) a, r: trim(1)}.r',
  '1 +',
])('names nothing in %s', (text) => {
  expect(formDialectDifferences(text)).toEqual([]);
});
