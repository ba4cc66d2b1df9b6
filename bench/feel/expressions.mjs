// Evaluations per second of compiled FEEL expressions.
import { compile, fromJson } from '../../packages/feel/dist/index.js';
import { microsecondsPerCall } from '../harness/call-time.mjs';
import { print } from '../harness/result.mjs';
import { sizeOf } from '../harness/settings.mjs';

const RUNTIME = { nowMs: 1_714_557_600_000, zone: 'UTC', random: () => 0.5 };
const CALLS = sizeOf('CALLS', 200_000);

const DOCUMENT = {
  amount: 1500,
  status: 'approved',
  retries: 3,
  price: 12.5,
  items: [1, 2, 3, 4, 5],
  order: {
    id: 7,
    customer: { name: 'Ada', tier: 'gold' },
    lines: [
      { price: 2, count: 3 },
      { price: 5, count: 1 },
    ],
  },
};

const SIMPLE_CONDITIONS = [
  'amount > 1000',
  'status = "approved"',
  'amount > 1000 and status = "approved"',
  'order.customer.tier = "gold"',
];
const OTHERS = [
  'retries + 1',
  'price * 3 > 30',
  'if amount > 1000 then "big" else "small"',
  'retries in [1..5]',
  'count(items[item > 2])',
  'for line in order.lines return line.price * line.count',
  'some item in items satisfies item = 5',
  'contains(lower case(status), "app")',
  '{a: amount, b: {c: status}}',
];

const values = new Map(
  Object.entries(DOCUMENT).map(([name, value]) => [name, fromJson(JSON.stringify(value))]),
);
const lookup = (name) => values.get(name);

function perSecond(text) {
  const { expression, failure } = compile(text);
  if (failure !== undefined) throw new Error(failure.message);
  return Math.round(1e6 / microsecondsPerCall(CALLS, () => expression.evaluate(lookup, RUNTIME)));
}

const measure = (texts) => Object.fromEntries(texts.map((text) => [text, perSecond(text)]));
print({ evaluationsPerSecond: { simpleConditions: measure(SIMPLE_CONDITIONS), others: measure(OTHERS) } });
