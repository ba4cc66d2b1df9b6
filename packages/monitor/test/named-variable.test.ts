// The variable with which "Fix and retry" begins.
import { expect, it } from 'vitest';
import { missingVariablesIn, rangeOfField, variableNamedBy } from '../src/dialogs/named-variable.js';

const VARIABLES = Object.entries({
  a: 1,
  amount: 5,
  count: 2,
  iban: 'DE',
  items: 'none',
  key: 1,
  level: 'high',
  order: { id: 1, total: 'ten' },
  orderId: null,
  result: 1,
  retries: 3,
  total: 7,
  größe: 1,
}).map(([name, value]) => ({ name, value: JSON.stringify(value) }));

function named(errorType, errorMessage, expressions = []) {
  const found = variableNamedBy(
    { errorType, errorMessage },
    [...VARIABLES, { name: 'pin', value: '' }],
    expressions,
  );
  return found && [found.name, ...found.fields].join('.');
}

const notBoolean = (expression, warning) =>
  `Expected result of the expression '${expression}' to be 'BOOLEAN', but was 'NULL'. The evaluation reported the following warnings:\n${warning}`;

it.each([
  ["Expected result of the expression 'items' to be 'ARRAY', but was 'STRING'.", 'items'],
  ["Expected result of the expression 'count(items[1].sku)' to be 'ARRAY', but was 'NULL'.", 'items.sku'],
  [`Expected result of the expression '"amount " + level' to be 'NUMBER', but was 'STRING'.`, 'level'],
  [notBoolean('amount > 1 and level > 10', `[NOT_COMPARABLE] Can't compare '"high"' with '10'`), 'level'],
  [
    notBoolean('amount > 1 and order.total > 10', `[NOT_COMPARABLE] Can't compare '"ten"' with '10'`),
    'order.total',
  ],
  [
    notBoolean('amount > order.tax', "[NO_CONTEXT_ENTRY_FOUND] No context entry found with key 'tax'."),
    'order.tax',
  ],
  [
    "Failed to extract the correlation key for 'orderId': The value must be either a string or a number, but was 'NULL'.",
    'orderId',
  ],
  [
    "Assertion failure on evaluate the expression '{total:assert(iban, iban != null)}': The condition is not fulfilled",
    'iban',
  ],
  [
    "Expected to evaluate decision 'amount', but failed to evaluate expression 'level * 2': no number",
    'level',
  ],
  [notBoolean('pin or iban or amount or order.id.x', "Neither '5' nor 'x'"), 'order.id.x'],
  ["Invalid duration format 'amount' for expression 'level'.", 'level'],
  ["Expected process with BPMN process id 'order' to be deployed, but not found.", undefined],
])('finds in the engine’s message "%s": %s', (message, name) => {
  expect(named('EXTRACT_VALUE_ERROR', message)).toBe(name);
});

it('takes the conditions of the model if the message quotes none', () => {
  const message = 'Expected at least one condition to evaluate to true, or to have a default flow';
  expect(named('CONDITION_ERROR', message, ['level = "low"', 'amount > 9'])).toBe('level');
  expect(named('UNHANDLED_ERROR_EVENT', "Code 'key' with message 'Bad iban', but it was not caught")).toBe(
    'iban',
  );
  expect(named('FORM_NOT_FOUND', 'No form', ['level'])).toBeUndefined();
});

it.each([
  ['This is not a valid iban for this amount', 'iban'],
  ['Wrong key', 'key'],
  ['The amount has a missing variable: city', 'city'],
  ['IBAN is invalid', 'iban'],
  ['The orderId is unknown', 'orderId'],
  ['The amount differs from order.total', 'order.total'],
  ['The result has a wrong "größe"', 'größe'],
  ['invoice.total and subtotal are wrong', undefined],
  ['Error: refused\n    at order (order.js:1:2)', undefined],
  ['No more retries left.', undefined],
])('finds in a worker’s message "%s": %s', (message, name) => {
  expect(named('JOB_NO_RETRIES', message)).toBe(name);
});

it('lists each missing variable once', () => {
  const warning = (name) => `[NO_VARIABLE_FOUND] No variable found with name '${name}'`;
  expect(missingVariablesIn(['x', 'y', 'x'].map(warning).join('\n'))).toEqual(['x', 'y']);
  expect(missingVariablesIn("Variable 'vatId' is missing; missing variable: city")).toEqual([
    'city',
    'vatId',
  ]);
});

it('finds the value of a field in the text of its variable', () => {
  const json = '{"id":1,"customer":{"id":"C-1"}}';
  expect(json.slice(...rangeOfField(json, ['customer', 'id']))).toBe('C-1');
  expect([['customer'], ['tax']].map((fields) => rangeOfField(json, fields))).toEqual([undefined, undefined]);
});

it.each([
  ['{"line":{"total":1},"total":2}', ['total'], '2'],
  ['{"lines":[{"total":1}],"note":"}","total":2}', ['total'], '2'],
  ['{"buyer":{},"seller":{"id":1}}', ['buyer', 'id'], undefined],
  ['{"lines":[{"total":1}]}', ['lines', 'total'], '1'],
  ['{\n  "note": "a:",\n  "line": {\n    "total": 1\n  }\n}', ['line', 'total'], '1'],
  ['"text"', [], 'text'],
  ['"text"', ['total'], undefined],
])('selects in %s the field %j, and none of that name in another object', (json, fields, value) => {
  const range = rangeOfField(json, fields);
  expect(range && json.slice(...range)).toBe(value);
});
