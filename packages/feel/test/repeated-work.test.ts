// Loops and filters reuse results and index lists, and nobody can tell except by the budget (ADR 20).
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { chargedNode, compileKind } from '../src/compiler/compile-node.js';
import type { Compile } from '../src/compiler/evaluator.js';
import { FeelExpression } from '../src/expression.js';
import { compile, feelString, fromJson, type FeelRuntime } from '../src/index.js';
import { readExpression } from '../src/parser/grammar.js';
import { RUNTIME } from './evaluate.js';

/** The oracle, which evaluates every node each time. */
const plainly: Compile = (node) => chargedNode(compileKind(node, plainly));

type Json = Readonly<Record<string, string>>;

function outcomeOf(expression: FeelExpression, variables: Json, steps = 25_000_000) {
  const budget = { steps };
  let draws = 0;
  const runtime: FeelRuntime = {
    ...RUNTIME,
    budget,
    random: () => (++draws % 97) / 97,
    functions: new Map([['next', [{ parameters: [], invoke: () => ++draws }]]]),
  };
  const lookup = (name: string) => (variables[name] === undefined ? undefined : fromJson(variables[name]));
  const outcome = expression.evaluate(lookup, runtime);
  const result = outcome.ok ? feelString(outcome.value) : outcome.failure;
  return { seen: { result, warnings: outcome.warnings, draws }, ok: outcome.ok, spent: steps - budget.steps };
}

function run(text: string, variables: Json, steps?: number) {
  const compiled = compile(text);
  if (!compiled.ok) throw new Error(compiled.failure.message);
  return outcomeOf(compiled.expression, variables, steps);
}

/** Returns the share of the plain evaluation's steps that was needed. */
function expectSameAsPlain(text: string, variables: Json): number {
  const parsed = readExpression(text);
  if (!parsed.ok) throw new Error(parsed.failure.message);
  const plain = outcomeOf(new FeelExpression(text, [], plainly(parsed.node)), variables);
  const actual = run(text, variables);
  expect(actual.seen).toEqual(plain.seen);
  return actual.spent / plain.spent;
}

function tables(rows: number): Json {
  const table = (row: (index: number) => object) =>
    JSON.stringify(Array.from({ length: rows }, (_, index) => row(index)));
  return {
    items: table((index) => ({ sku: `s${(index * 7) % rows}`, amount: (index % 50) + 0.25, id: index })),
    prices: table((index) => ({ code: `s${index}`, price: index, active: index % 3 > 0 })),
  };
}

describe('ten times the rows cost at most fifteen times the steps', () => {
  it.each([
    'items[amount > mean(items.amount)]',
    'for i in items return i.amount / sum(items.amount)',
    'for i in items return prices[code = i.sku][1].price',
    'for i in items return prices[i.sku = item.code]',
    'for i in items return prices[price = i.id and active]',
    'for i in items return prices[active = true][code = i.sku]',
    'items[count(prices[code = sku]) > 0]',
    'items[amount > sum(items[amount > 5].amount) / count(items)]',
    'every i in items satisfies i.id <= sort(items, function(a, b) a.id > b.id)[1].id',
    '{share: function(i) i.amount / sum(items.amount), r: for i in items return share(i)}.r',
    '{total: function(rows) sum(rows.amount), r: for i in items return i.amount / total(items)}.r',
    'for i in items return {at: now(), share: i.amount / sum(for j in items return j.amount)}',
  ])('in %s', (text) => {
    const [small, large] = [run(text, tables(100)), run(text, tables(1_000))];
    expect(large.ok).toBe(true);
    expect(large.spent / small.spent).toBeLessThan(15);
    expectSameAsPlain(text, tables(40));
  });
});

it('ends work that really is quadratic, and names the expression', () => {
  const text = 'for i in items return count(items[amount > i.amount])';
  expect(run(text, tables(1_000), 500_000).seen.result).toBe(
    `failed to evaluate expression '${text}' : The evaluation takes more steps than its budget allows`,
  );
});

/** Zero, computed with enough steps that the surrounding subexpression is worth reusing. */
const COSTLY = 'sum(for z in 1..40 return 0)';

it.each([
  `for i in 1..6 return sum([${COSTLY}, random number()])`,
  `for i in 1..6 return string([${COSTLY}, uuid()])`,
  `for i in 1..6 return sum([${COSTLY}, next()])`,
  `for n in [1, 1, 1, 1.0, 1.00, 1] return string(n + ${COSTLY})`,
  `for i in 1..6 return count([${COSTLY}, missing])`,
  `for i in 1..6 return true in (count([${COSTLY}, ?]) > 5)`,
  `for i in 1..6 return sum([${COSTLY}, count(partial)])`,
  `[{a: 1}, {a: 2}, {a: 3}, {a: 4, sum: function(l) 9}, {a: 5}][${COSTLY} = 0]`,
  ...['{a: 1}', 'from json("{}")', 'append([], [1..2])', '[{a: 1}]'].map(
    (value) => `{r: for i in 1..6 return [${value}][1 + ${COSTLY}], s: list contains([r[5]], r[6])}.s`,
  ),
  `{f: function() x, g: function() sum([${COSTLY}, f()]), a: [g(), g(), g()], x: 1, b: g()}`,
  `for i in 1..6 return {f: function() count(partial), s: for p in sublist(partial, 1, 1) return sum([${COSTLY}, p.f()])}`,
  'for i in 1..9 return prices[price = floor(random number() * 20)]',
  'for i in [1, 2, 3, 4, 5, 6.0, 7.00, "8", null, [9]] return prices[price = i]',
  'for i in 1..400 return prices[code = i]',
])('gives the plain result of %s', (text) => {
  expectSameAsPlain(text, tables(30));
});

// Rows, variables, loops and entries share a few names, so that they often shadow each other.
const name = fc.constantFrom('a', 'b', 'c', 'item');
const scalar = fc.constantFrom('1', '1.0', '2', '2.50', '2.5', '3', '"1"', '"x"', 'null', 'true');
const number = fc.constantFrom('1', '1.0', '2', '2.5', '3');
const row = fc.oneof(
  { weight: 30, arbitrary: fc.tuple(number, scalar).map(([a, d]) => `{"a":${a},"d":{"a":${d}}}`) },
  fc.tuple(fc.constantFrom('a', 'b', 'c', 'item', 'ys'), scalar).map(([key, value]) => `{"${key}":${value}}`),
  fc.tuple(number, number).map(([a, b]) => `{"a":${a},"b":${b}}`),
  scalar,
);
const table = fc.array(row, { minLength: 16, maxLength: 18 }).map((rows) => `[${rows.join(',')}]`);

const pick = (...templates: string[]) => fc.constantFrom(...templates);
const LEAVES = pick('N', 'N', 'N.a', 'N.a', 'd.a', 'S', 'S', 'random number()', 'next()', 'now()', 'f(N)');
const VALUES = pick(
  ...['sum(L.a)', 'count(L)', 'string(L)', 'L[1]', 'V + V', '{N: V, r: V}', 'if V = V then V else V'],
  ...['some N in L satisfies V = V', 'list contains(L, V)', 'V in (count(L[a = ?]) > 1)', 'L', 'L'],
  '{f: function(N) V, N: V, r: L}.r',
);
const LISTS = pick(
  ...['L[V = V]', 'xs[a = V]', 'ys[V = item.a]', 'xs[d.a = V and V = V]', 'L[a > V]', 'L.a', 'xs[V]'],
  ...['(for N in L return V)', 'sort(L, function(N, c) V < c.a)', '(for N in xs return count(partial) + V)'],
);

/** Fills the placeholders of a template: N is a name, S a scalar, V a value and L a list. */
function filled(templates: fc.Arbitrary<string>, depth: number): fc.Arbitrary<string> {
  const partOf = (text: string): fc.Arbitrary<string> => {
    if (text === 'N') return name;
    if (text === 'S') return scalar;
    const leaves = text === 'L' ? pick('xs', 'ys') : filled(LEAVES, 0);
    if (text !== 'V' && text !== 'L') return fc.constant(text);
    if (depth === 0) return leaves;
    const part = fc.oneof(leaves, filled(text === 'V' ? VALUES : LISTS, depth - 1));
    return text === 'V' ? part.map((value) => `(${value})`) : part;
  };
  return templates.chain((text) =>
    fc.tuple(...text.split(/([NSVL])/).map(partOf)).map((all) => all.join('')),
  );
}

it('gives the plain results, warnings and random draws of any loop', { tags: 'long' }, async () => {
  const loops = pick('for N in xs return V', 'for N in ys.a return L', 'xs[V = V]', 'for N in 1..8 return L');
  const shares: number[] = [];
  await fc.assert(
    fc.property(filled(loops, 2), table, table, scalar, (text, xs, ys, b) => {
      shares.push(expectSameAsPlain(text, { xs, ys, b }));
    }),
    { seed: Number(process.env['SEED'] ?? 1), numRuns: Number(process.env['RUNS'] ?? 200) },
  );
  expect(shares.filter((share) => share < 0.8).length).toBeGreaterThan(shares.length / 10);
});
