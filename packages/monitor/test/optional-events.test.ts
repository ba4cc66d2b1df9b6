// Which wait states are folded below those that an instance needs.
import { expect, it } from 'vitest';
import { isOptional } from '../src/instance/optional-events.js';

it.each([
  ['PROCESS', 'MESSAGE', 'other', true],
  ['USER_TASK', 'SIGNAL', 'other', true],
  ['RECEIVE_TASK', 'CONDITION', 'other', true],
  ['RECEIVE_TASK', 'MESSAGE', 'own', false],
  ['EVENT_BASED_GATEWAY', 'MESSAGE', 'other', false],
  ['USER_TASK', 'TIMER', 'other', false],
  ['PROCESS', 'INCIDENT', undefined, false],
])('at a %s, a %s for the %s element is optional: %s', (elementType, kind, targetElementId, expected) => {
  expect(isOptional({ elementId: 'own', elementType, reason: { kind, targetElementId } })).toBe(expected);
});
