// Calibrates FEEL's budget (ADR 20): repeats each kind of work until a budget is spent, and prints its CPU time as a multiple
// of the time that the budget stands for. With MEMORY=1, keeps the results until the default budget ends the evaluation.
import { getHeapStatistics } from 'node:v8';
import { chargedNode, compileKind } from '../../packages/feel/dist/compiler/compile-node.js';
import { FeelExpression } from '../../packages/feel/dist/expression.js';
import { DEFAULT_MAX_STEPS, fromJson, STEPS_PER_MS } from '../../packages/feel/dist/index.js';
import { readExpression } from '../../packages/feel/dist/parser/grammar.js';
import { cpuTimer } from '../harness/cpu-time.mjs';
import { print } from '../harness/result.mjs';
import { selected, sizeOf } from '../harness/settings.mjs';
import { median, round } from '../harness/statistics.mjs';

const BUDGET_MS = sizeOf('BUDGET_MS', 100);
const isOfMemory = process.env.MEMORY === '1';

const many = (item) => Array.from({ length: 2000 }, (_, index) => item((index * 7919) % 2000));
const VARIABLES = {
  ints: many((n) => n),
  prices: many((n) => n + 0.25),
  words: many((n) => `word ${n}`),
  rows: many((n) => ({ key: `k${n}`, value: n })),
  wide: Object.fromEntries(many((n) => [`k${n}`, n])),
  text: 'a'.repeat(20_000),
  greek: 'ΐΣ\n'.repeat(7000),
  json: JSON.stringify(many((n) => ({ a: [n, 1.5] }))),
};
const CONSTANTS = `d: @"2024-05-01", z: @"2024-05-01T10:00:00@Europe/Berlin", p: @"PT5H", f: function(a) a,
  long: 1.${'7'.repeat(900)}, huge: decimal(1.5, 9000)`;

const WORK = `i; i + 1 > 2 and i < 5; if i in (1, [2..5]) then 1 else 2; f(i); [i]; {a: i}; function(a) a; missing; wide.missing
  i * 1.5 + 0.25; i / 7; i / 8; i / 7 > 2.5; 1.01 ** 360; 1.0375 ** (i / 7000); long * long; long / 7; long ** 99; huge + 1; huge = huge
  distinct values([huge]); modulo(i + 0.5, 7); round up(i / 3, 2); sqrt(i); log(i); exp(1.5); random number(); number("12.5")
  d + p; z + p; z - z; z < z; p / 3; z.weekday; string(z); now(); date("2024-05-01"); duration("P1DT2H"); time(1, 2, 3); week of year(d)
  date and time("2024-05-01T10:00:00@Europe/Paris"); z + @"P1Y" * i; date and time(z, "Asia/Tokyo"); overlaps([1..i], [2..5]); uuid()
  ints[item > 5]; rows[value = 5]; rows.value; for a in ints, b in [1] return a; for a in ints return partial[-1]; rows = rows; ints + 1
  list contains(ints, -1); list contains(prices, -1); list contains(words, "word 9999"); index of(words, "x"); index of(rows, {a: 1})
  distinct values(ints); distinct values(prices); union(rows, rows); sort(ints, function(a, b) a < b); sublist(ints, 2); append(ints, 1)
  flatten(ints); reverse(ints); partition(ints, 1); max(prices); sum(ints); sum(prices); product(prices); median(ints); mode(prices)
  stddev(prices); string join(words); string(rows); string(wide); to json(rows); to json(prices); to json(greek); from json(json)
  from json("{"); get entries(wide); context(rows); context put(wide, "a", 1); context put({}, "a", 1); context merge(rows)
  text + "b" < text + "c"; upper case(greek); lower case(greek); substring(upper case(text), 1, 20); contains(text, "aab")
  contains(text, substring(text, 1, 5000) + "b" + substring(text, 1, 5000)); to base64(greek); from base64(text); to base64("a")
  matches("ab", "b"); matches(text, "^(a|b)*c"); matches("a", "[\\\\p{L}a-z]+" + string(i), "i"); matches("a", "(")
  matches(text, string join(for a in 1..900 return "(a)") + "b"); split(text, "a"); extract(text, "."); replace(text, "a", "$0$0")`;

/** Compiles without the reuse of results, which would leave out most of the work. */
const compile = (node) => chargedNode(compileKind(node, compile));

function measure(work, steps) {
  const loop = isOfMemory
    ? `for i in 1..2000000000 return ${work}`
    : `some i in 1..2000000000 satisfies (${work}) instance of none`;
  const { node, failure } = readExpression(`{${CONSTANTS}, result: ${loop}}`);
  if (failure !== undefined) throw new Error(failure.message);
  const expression = new FeelExpression(work, [], compile(node));
  const lookup = (name) => (name in VARIABLES ? fromJson(JSON.stringify(VARIABLES[name])) : undefined);
  let spent = 0;
  const budget = { steps, onSpent: (taken) => (spent = taken) };
  const cpuMs = cpuTimer();
  const outcome = expression.evaluate(lookup, { nowMs: 0, zone: 'UTC', random: () => 0.3, budget });
  return { ratio: round(cpuMs() / (spent / STEPS_PER_MS)), end: outcome.failure.slice(-30) };
}

const results = {};
const ratios = [];
for (const [work] of selected(WORK.split(/\s*[;\n]\s*/).map((each) => [each]))) {
  if (isOfMemory) globalThis.gc();
  else measure(work, (BUDGET_MS / 2) * STEPS_PER_MS);
  const { ratio, end } = measure(work, isOfMemory ? DEFAULT_MAX_STEPS : BUDGET_MS * STEPS_PER_MS);
  const heapMb = Math.round(getHeapStatistics().used_heap_size / 2 ** 20);
  results[work] = isOfMemory ? { ratio, heapMb, end } : ratio;
  ratios.push(ratio);
}
print({ results, median: median(ratios), highest: Math.max(...ratios) });
