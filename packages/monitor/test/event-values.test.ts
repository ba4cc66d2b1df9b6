// The words for the variables of an event.
import { expect, it } from 'vitest';
import { valueLinesOf } from '../src/instance/event-values.js';

it('tells a removed variable from one that is set to null', () => {
  const variables = [
    { name: 'coupon', value: 'null', isRemoved: true, former: { value: '"C1"' } },
    { name: 'note', value: 'null', former: { value: '"Hi"' } },
  ];
  expect(valueLinesOf({ kind: 'VARIABLES_SET', variables, omittedVariables: 0 })).toEqual([
    'set note = null (was "Hi")',
    'removed coupon (was "C1")',
  ]);
});
