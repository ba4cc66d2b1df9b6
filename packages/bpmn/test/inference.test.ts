// The type that the data-flow analysis infers for a FEEL expression, and what it reports about the expression's reads.
import { expect, it } from 'vitest';
import { Budget } from '../src/data-flow/budget.js';
import { Inference } from '../src/data-flow/inference.js';
import {
  ANY_VARIABLES,
  BOOLEAN,
  listOf,
  measured,
  NEVER,
  NULL,
  NUMBER,
  scalar,
  STRING,
  UNKNOWN,
} from '../src/data-flow/shape.js';
import { fieldsFrom, whole, written } from './written-shapes.js';

const SCOPE = {
  fields: fieldsFrom({
    n: NUMBER,
    s: STRING,
    b: BOOLEAN,
    u: UNKNOWN,
    'tip??': NUMBER,
    'fee?': NUMBER,
    placeholder: NULL,
    one: { ...NUMBER, constants: new Set([1]) },
    order: whole({ total: NUMBER }),
    'customer??': whole({ name: STRING }),
    open: measured({ ...NEVER, object: ANY_VARIABLES }),
    lines: listOf(whole({ 'price??': NUMBER })),
    names: listOf(STRING),
    tips: listOf(scalar('number', 'null')),
  }),
};

function infer(text: string, source?) {
  const reads = [];
  const { shape } = new Inference(new Budget(), (read) => reads.push(read), source).expression(text, SCOPE);
  return { type: written(shape), reads };
}

it.each([
  ['null', 'null'],
  ['true', 'boolean'],
  ['@"P1D"', 'temporal'],
  ['"a"', '"a" | string'],
  ['"a"', '"a"', 'process with contract'],
  ['{a: "a"}', 'result {a: "a"}', 'decision'],
  ['{}', '{…}'],
  ['{a: n, c: a}', '{a: number, c: number}'],
  ['[n, s]', '[number | string]'],
  ['1 +', 'unknown'],
  ['tip', 'null | number'],
  ['fee', 'number | unproven-null'],
  ['placeholder', 'null | unknown'],
  ['one', '1 | number'],
  ['-one', 'number'],
  ['-@"P1D"', 'temporal'],
  ['u + s', 'string'],
  ['u + n', 'number'],
  ['u + u', 'unknown'],
  ['u + u * 2 - u', 'number'],
  ['n * own(u)', 'unknown'],
  ['@"P1D" * 2', 'temporal'],
  ['@"P1D" / u', 'temporal | unknown'],
  ['tip + 1', 'null | number'],
  ['tip = 1', 'boolean'],
  ['tip != 1', 'boolean'],
  ['tip > 1', 'boolean | null'],
  ['tip in (1, 2)', 'boolean'],
  ['tip in (1, > 2)', 'boolean | null'],
  ['n between 1 and tip', 'boolean | null'],
  ['tip != null and tip > 5', 'boolean'],
  ['tip = null or tip > 5', 'boolean'],
  ['if tip != null then tip else s', 'number | string'],
  ['if tip = null then s else tip', 'number | string'],
  ['get or else(tip, s)', 'number | string'],
  ['order.total', 'number'],
  ['customer.name', 'null | string'],
  ['lines.price', '[null | number]'],
  ['names[1]', 'string | unproven-null'],
  ['names[u]', 'unknown'],
  ['tips[item != null]', '[number]'],
  ['lines[price > 0]', '[{price: number}]'],
  ['for name in names return name', '[string]'],
  ['for i in 1..tip return i', '[number] | null'],
  ['some name in names satisfies name = s', 'boolean'],
  ['sum(tips)', 'null | number'],
  ['count(tips)', 'number'],
  ['to json(tip)', 'string'],
  ['string join(names, tip)', 'string'],
  ['string join(tip, s)', 'null | string'],
  ['list contains(names, tip)', 'boolean'],
  ['get or else(tip)', 'unknown'],
  ['function(a) external {java: 1}', 'unknown'],
])('%s has the type %s (%#)', (text, type, source?) => {
  expect(infer(text, source).type).toBe(type);
});

it.each([
  ['n + 1 > order.total and b', ''],
  ['if n then 1 else 2', 'n in if is no boolean'],
  ['b or s', 's in or is no boolean'],
  ['s + n', 'n in + is no string'],
  ['n + 1 - s', 's in - is no number'],
  ['@"P1D" + n + s', 's in + is no temporal,number'],
  ['n < s', 'n in < is no string'],
  ['n < u or u < n or n = "a"', ''],
  ['n between s and 5', 'n in in is no string'],
  ['n in (> s)', 'n in in is no string'],
  ['n in (s, > "a")', ''],
  ['for x in order.total return x', 'total in in is no list'],
  ['upper case(n)', 'n in upper case() is no string'],
  ['sum(names)', 'names in sum() is no number'],
  ['all(names) or any(names)', 'names in all() is no boolean; names in any() is no boolean'],
  ['count(names)', ''],
  ['[order.totl, open.x, lines.cost]', 'missing-field totl; unlisted-field x; missing-field cost'],
])('%s has the mistakes "%s"', (text, expected) => {
  const mistakes = infer(text).reads.flatMap(({ kind, name, operand, of, accepted }) => {
    if (kind === 'operand') return `${operand.name} in ${of} is no ${accepted}`;
    return kind.endsWith('field') ? `${kind} ${name}` : [];
  });
  expect(mistakes.join('; ')).toBe(expected);
});

it('does not judge the operands of a form', () => {
  expect(infer('s + n', 'form').reads.map(({ kind }) => kind)).toEqual(['variable', 'variable']);
});

it.each([
  ['x', []],
  ['x > true', []],
  ['[b = null, x]', []],
  ['function(a) x', []],
  ['customer.f(x)', []],
  ['own([x..5])', []],
  ['if b then x else 0', ['isConditional']],
  ['b and x', ['isConditional']],
  ['x = true', ['isConditional', 'isGuarded']],
  ['get or else(n, x)', ['isConditional', 'isGuarded']],
  ['if x != null then x else 0', ['isConditional', 'isGuarded']],
  ['null != x', ['isConditional', 'isGuarded', 'handlesNull']],
  ['x instance of number', ['isConditional', 'isGuarded', 'handlesNull']],
  ['is defined(abs(x))', ['isConditional', 'isGuarded', 'handlesNull']],
  ['u[x]', ['mayBeField']],
])('the last read of x in %s has %j', (text, flags) => {
  const read = infer(text).reads.findLast(({ name }) => name === 'x');
  expect(['isConditional', 'isGuarded', 'handlesNull', 'mayBeField'].filter((flag) => read[flag])).toEqual(
    flags,
  );
});

it.each([
  ['s = "a"', [['s', true]]],
  ['1 < n', [['n', false]]],
  ['s = gold', [['s', true]]],
  ['s = u', []],
  [
    'n in (1, > 2)',
    [
      ['n', true],
      ['n', false],
    ],
  ],
  ['list contains(names, "a")', [['names', true]]],
  ['string join(names, "a")', []],
  ['n between 1 and u', [['n', false]]],
])('%s compares with constants or unknown names: %j', (text, expected) => {
  const comparisons = infer(text).reads.filter(({ kind }) => kind === 'comparison');
  expect(comparisons.map(({ operand, isEquality }) => [operand.name, isEquality])).toEqual(expected);
});
