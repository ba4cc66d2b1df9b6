// The dialect of forms against the library that defines it. The counts are fixed, so a new difference of a known kind fails too.
import { createRequire } from 'node:module';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { factsOf, topics } from '../facts.js';
import { type Case, differenceOf, NOW_MS } from './compare.js';
import { fieldCases } from './field-expressions.js';
import { kindOf } from './known-differences.js';

beforeAll(() => {
  vi.stubEnv('TZ', 'UTC');
  vi.setSystemTime(NOW_MS);
});

afterAll(() => {
  vi.unstubAllEnvs();
  vi.useRealTimers();
});

/** Counts the first difference of each group by its kind. */
function compare(groups: readonly (readonly Case[])[]): Record<string, number> {
  const counts: Record<string, number> = {};
  for (const cases of groups) {
    const difference = cases.map(differenceOf).find((found) => found !== undefined);
    const kind = difference === undefined ? 'equal' : kindOf(difference);
    counts[kind] = (counts[kind] ?? 0) + 1;
  }
  return counts;
}

it('compares with the copy of feelin that form-js loads', () => {
  const here = createRequire(import.meta.url);
  const formJs = createRequire(here.resolve('@bpmn-io/form-js-viewer'));
  expect(here.resolve('@bpmn-io/feelin')).toBe(formJs.resolve('@bpmn-io/feelin'));
});

it('gives the results of feelin for the values of fields', async () => {
  expect(compare(await fieldCases(1, 2_000))).toMatchInlineSnapshot(`
    {
      "equal": 1981,
      "floating point": 1,
      "zones": 18,
    }
  `);
});

/** feelin runs out of memory when it counts to a fraction or to a huge number. */
const ENDLESS_IN_FEELIN = /\b(?:for|some|every)\b(?=.*\.\.).*(?:\d\.\d|\d{6}|\.\.\.)/s;

it('differs from feelin over the FEEL facts only in known ways', () => {
  const cases = topics()
    .flatMap(factsOf)
    .filter(({ expression }) => !ENDLESS_IN_FEELIN.test(expression))
    .map(({ expression, context = {}, kind }) => [
      { text: expression, variables: context, isCondition: kind === 'unary' },
    ]);
  expect(compare(cases)).toMatchInlineSnapshot(`
    {
      "distinct instants": 1,
      "equal": 12826,
      "filters": 47,
      "floating point": 72,
      "functions and ranges are no values": 127,
      "identity": 11,
      "input": 196,
      "mixed durations": 71,
      "months": 20,
      "more arguments": 107,
      "more syntax": 154,
      "named": 1756,
      "names do not depend on the data": 10,
      "order": 4,
      "parts of temporals": 34,
      "patterns": 180,
      "positions": 54,
      "rare escapes": 5,
      "rare formats": 125,
      "seconds": 2,
      "short lists": 34,
      "sign": 1,
      "syntax error": 176,
      "texts of temporals": 78,
      "today": 1,
      "whole days": 1,
      "wrong arguments": 105,
      "wrong operands": 215,
      "zones": 58,
    }
  `);
});
