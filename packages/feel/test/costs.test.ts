// The budget follows the cost: cheap work passes, and no kind of work is free (ADR 20).
import { expect, it } from 'vitest';
import { tableTest } from '@grevy/test-support/cases/quick-and-long';
import { compile, fromJson, STEPS_PER_MS, toJson } from '../src/index.js';
import { RUNTIME, textOfResult } from './evaluate.js';

const upTo = (last: number) => Array.from({ length: last + 1 }, (_, index) => index);
const VARIABLES = {
  invoices: upTo(2500),
  payments: upTo(2499),
  wide: Object.fromEntries(upTo(2000).map((index) => [`k${index}`, index])),
  text: 'a'.repeat(100_000),
};

/** Like the engine, it parses a variable whenever it is asked for one. */
function run(text: string, budgetMs = 5_000) {
  const budget = { steps: budgetMs * STEPS_PER_MS };
  const lookup = (name: string) => VARIABLES[name] && fromJson(JSON.stringify(VARIABLES[name]));
  return { ...compile(text).expression.evaluate(lookup, { ...RUNTIME, budget }), stepsLeft: budget.steps };
}

tableTest([
  ['invoices[not(list contains(payments, item))]', [2500]],
  ['count(for i in 1..20000 return substring(text, i, 1))', 20_000],
  ['matches(string join(for i in 1..5 return text), "aaaaaaaaaaaa[bc]")', false],
  // Together, the temporary values of these two exceed the limit of memory.
  ['sum(for i in 1..2000 return string length(text + "b"))', 200_002_000],
  ['(for i in 1..7000 return {n: if i = 1 then 1 else partial[-1].n + 1})[-1].n', 7000],
  [`${'1 + ('.repeat(60)}1${')'.repeat(60)}`, 61],
])('evaluates %s', (text, value) => {
  expect(run(text)).toMatchObject({ value });
});

it.each([
  '1.0375 ** (i / 7000)',
  '1.0375 ** 999999',
  'log(i) + exp(1.5)',
  'decimal(i + 0.5, 9000)',
  'sublist(invoices, i)',
  'string([invoices, i])',
  'get entries([wide, i][1])',
  'context put(wide, "a", i)',
  'list contains([text + "a", i], text + "b")',
  '@"2024-01-01T00:00:00@Europe/Berlin" + @"P1Y" * i',
  `matches("a", "${'b'.repeat(40)}" + string(i))`,
  `i in (${upTo(500).map((n) => `< -${n}`)})`,
])('charges for the work inside a loop (%#)', (work) => {
  expect(run(`for i in 1..1000 return ${work}`, 20).failure).toContain('more steps than its budget');
});

tableTest(['text + "b"', 'append(invoices, i)'])('limits the memory of many times %s', (work) => {
  expect(run(`for i in 1..20000 return ${work}`).failure).toContain('192 MB of memory');
});

it('does not write a result that refers to one large value very often', { tags: 'long' }, () => {
  const { value } = run('for i in 1..100000 return wide');
  expect(toJson(value, { keepsVariables: true }).failure).toContain('would be longer than');
});

it('takes the same steps with cold and with warm caches', () => {
  const text = 'for i in 1..9 return matches(string(@"2100-01-01T00:00:00@Asia/Baku" + @"P1Y" * i), "B.ku")';
  expect(run(text).stepsLeft).toBe(run(text).stepsLeft);
});

it('fails instead of throwing when the stack overflows', () => {
  expect(run(`{f: function(n) ${'['.repeat(150)}f(n)${']'.repeat(150)}, r: f(1)}`).ok).toBe(false);
});

it.each([
  ['sublist([1, 2], 4294967297)', '[]'],
  ['sublist([1, 2], 1, 4294967296)', '[1, 2]'],
  ['remove([1, 2], 4294967297)', '[1, 2]'],
  ['insert before([1], 10 ** 70 * -1, 0)', '[0, 1]'],
  ['substring("abc", 2, 4294967297)', 'bc'],
  ['decimal(1.25, 4294967297)', null],
  ['date(2024, 18446744073709551617, 1)', null],
  ['time(4294967297, 0, 0)', null],
  ['@"P100D" / 2', 'P50D'],
  ['@"1970-01-01T00:00:00Z" + @"PT0.001S" * 1700000000000', '2023-11-14T22:13:20Z'],
])('does not wrap the large number in %s', (text, result) => {
  expect(textOfResult(text)).toBe(result);
});
