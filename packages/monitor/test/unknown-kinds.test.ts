// During a rolling upgrade, a page may get kinds and states from a newer broker. Each is shown by its name.
import './mock-page.js';
import { expect, it } from 'vitest';
import { outcomeOf } from '../src/format/outcome.js';
import { Problems } from '../src/home/problems.js';
import { timelineOf } from '../src/instance/timeline.js';
import { formatOperation, formatProgress } from '../src/operations/format-operation.js';

it('counts an unknown problem in the headline of the home page', () => {
  const list = { items: [], totals: [{ kind: 'cold-coffee', problems: 1, count: 2 }], unchecked: [] };
  expect(Problems({ list }).props.children[0].props.children).toBe('2 problems (cold coffee)');
});

it('names an unknown batch operation and its state', () => {
  const counts = { operationsTotalCount: 2, operationsCompletedCount: 2, operationsFailedCount: 0 };
  const operation = { batchOperationType: 'POLISH_JOB', state: 'ON_HOLD', ...counts };
  expect([formatOperation(operation), formatProgress(operation)]).toEqual([
    'polish job: 2 items',
    'Changed 2 items. Batch operation on hold.',
  ]);
});

it('names an unknown step of the timeline', () => {
  const step = {
    position: 1,
    date: '2026-06-10T12:00:00Z',
    kind: 'TOKEN_TELEPORTED',
    elementId: 'pay',
    elementInstanceKey: null,
  };
  expect(timelineOf([step], true, (id) => id).moments[0].text).toBe('pay: token teleported');
});

it('does not call an instance in an unknown state canceled', () => {
  expect(outcomeOf({ state: 'FROZEN', isOutcomeUnknown: false })).toBe('unknown');
});
