/** The oracle of caught errors accepts a sound log, and notices a wrong or a lost error. */
import { expect, test } from 'vitest';
import { OperatedInstance } from '@grevy/test-support/engine/operated-instance';
import { checkCaughtErrors } from '../../src/explorer/oracles/caught-errors.js';

const { records } = new OperatedInstance([
  `process p
    start: startEvent
    pay: serviceTask type=pay
    caught: boundaryEvent attachedTo=pay error=* out.failure="=caught error()"
    f1: start -> pay`,
]).play('throw pay late expired').driver;

test('given the thrown error, then there is no violation', () => {
  expect(() => checkCaughtErrors(records)).not.toThrow();
});

test.each([
  ['late', 'lost'],
  ['expired', ''],
  ['pay', 'caught'],
  [/.+/, 'null'],
])('given %s replaced, then that is a violation', (right, wrong) => {
  const changed = records.map((record) =>
    record.valueType === 'VARIABLE'
      ? { ...record, value: { ...record.value, value: record.value.value.replace(right, wrong) } }
      : record,
  );
  expect(() => checkCaughtErrors(changed)).toThrow('caught errors');
});
