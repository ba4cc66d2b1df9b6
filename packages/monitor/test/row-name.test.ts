// How the monitor names the row of a loop in which a step runs.
import { expect, it } from 'vitest';
import { rowNameOf } from '../src/instance/row-name.js';

const rows = [
  ['loop', 0, 'Payouts'],
  ['first', 1, 'Payouts'],
  ['check', 2, 'Check'],
  ['second', 1, 'Payouts'],
  ['inner loop', 2, 'Notify'],
  ['inner row', 3, 'Notify'],
  ['pay', 2, 'Pay'],
  ['after', 0, 'Close'],
].map(([elementInstanceKey, depth, elementName]) => ({ depth, entry: { elementInstanceKey, elementName } }));
const variables = Object.entries({ first: '1', second: '2', 'inner row': '1' }).map(([scopeKey, value]) => ({
  name: 'loopCounter',
  scopeKey,
  value,
}));

it.each([
  ['check', 'Row 1 of Payouts'],
  ['pay', 'Row 2 of Payouts'],
  ['inner row', 'Row 1 of Notify'],
  ['after', undefined],
  ['not loaded', undefined],
])('names the innermost row around %s', (key, name) => {
  expect(rowNameOf(key, { history: { rows }, now: { variables } })).toBe(name);
});
