// A change of a batch operation, or an erasure, is reported as done only when the read model shows that (ADR 124, ADR 125).
import { RejectionError } from '@grevy/gateway';
import { makeKey } from '@grevy/protocol';
import { expect, it } from 'vitest';
import { changeBatchOperation } from '../src/batch-operation-requests.js';
import { startErasure } from '../src/case-erasure.js';
import { MAX_DOCUMENTS_ERASED_IN_REQUEST } from '../src/limits.js';
import { mockCall } from './mock-call.js';

const shows = (state: string, fields = {}) => {
  const endDate = ['ACTIVE', 'SUSPENDED'].includes(state) ? null : '2026-01-01T00:00:00Z';
  return { find: async () => ({ state, endDate, ...fields }) };
};
const UNCONFIRMED = expect.stringMatching(/^504 .* is recorded, but not every partition has confirmed it/);

it.each([
  ['SUSPEND', 'SUSPENDED', undefined],
  ['SUSPEND', 'COMPLETED', undefined],
  ['SUSPEND', 'ACTIVE', UNCONFIRMED],
  ['RESUME', 'ACTIVE', undefined],
  ['RESUME', 'SUSPENDED', UNCONFIRMED],
  ['CANCEL', 'CANCELED', undefined],
  ['CANCEL', 'SUSPENDED', UNCONFIRMED],
])('%s of an operation that is then shown as %s', async (intent, state, outcome) => {
  const { call, outcomeOf } = mockCall({ readModel: shows(state) });
  expect(await outcomeOf(changeBatchOperation(call, '7', intent))).toEqual(outcome);
});

it('waits for no confirmation without a read model', async () => {
  const { call } = mockCall({});
  call.services.readModel = undefined;
  await expect(changeBatchOperation(call, '7', 'CANCEL')).resolves.toBeUndefined();
});

it.each([
  ['COMPLETED', 'COMPLETED'],
  ['ACTIVE', 'ending'],
])('calls an operation that the engine has forgotten, and that is shown as %s, %s', async (state, word) => {
  const send = () => Promise.reject(new RejectionError('CANCEL', 'NOT_FOUND', 'Unknown'));
  const { call, outcomeOf } = mockCall({ readModel: shows(state), send });

  expect(await outcomeOf(changeBatchOperation(call, '7', 'CANCEL'))).toBe(
    `409 Expected to cancel the batch operation with key '7', but it is ${word}`,
  );
});

it.each([
  [true, 'every case is erased', {}, 0],
  [false, 'a partition has not reported', { operationsTotalCount: 2 }, 0],
  [false, 'an item has failed', { operationsFailedCount: 1 }, 0],
  [false, 'the operation runs', { state: 'ACTIVE' }, 0],
  [false, 'the documents are left to the sweep', {}, MAX_DOCUMENTS_ERASED_IN_REQUEST + 1],
])('an erasure has its key, and isComplete is %s if %s', async (isComplete, _, fields, documents) => {
  const readModel = shows('COMPLETED', { operationsTotalCount: 3, operationsFailedCount: 0, ...fields });
  const { call, outcomeOf } = mockCall({
    readModel,
    send: async () => ({ batchOperationKey: makeKey(1, 1) }),
  });
  const preview = { erased: { cases: 2, calledInstances: 1, documents } };
  const plan = { preview, items: [{}], documents: Array(documents).fill({}) };

  const result = await outcomeOf(startErasure(call, plan));

  expect(result).toEqual({ ...preview, batchOperationKey: '2251799813685249', isComplete });
});
