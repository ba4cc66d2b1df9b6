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

it('marks values that are cut off, and counts the variables that are left out', () => {
  const variables = [
    { name: 'a', value: '"x', isTruncated: true, former: null },
    { name: 'b', value: '2', former: { value: '[1', isTruncated: true } },
  ];
  expect(valueLinesOf({ kind: 'ELEMENT_COMPLETED', variables, omittedVariables: 1 })).toEqual([
    'with a = "x…',
    'b = 2 (was [1…)',
    'Further variables: 1',
  ]);
});

it('shows the emoji that the server has escaped', () => {
  const variables = [{ name: 'mood', value: String.raw`"\uD83D\uDE00"`, former: null }];
  expect(valueLinesOf({ kind: 'VARIABLES_SET', variables, omittedVariables: 0 })).toEqual([
    'set mood = "😀"',
  ]);
});
