// The requests of "Fix and retry", in their order.
import { expect, it } from 'vitest';
import { editCommandOf, retryCommandOf, stepsOf } from '../src/repair/fix-requests.js';

const OF_JOB = { incidentKey: '1', jobKey: '2' };
const OF_MAPPING = { incidentKey: '3', jobKey: null };
const RETRY = { incidents: [OF_JOB], edits: [], refresh: [], refreshCopies: true, force: false, retries: 3 };
const EDITS = { edits: [{ path: 'iban' }] };

it('gives each job its retries before its incident is resolved', () => {
  expect(stepsOf({ ...RETRY, incidents: [OF_JOB, OF_MAPPING] })).toEqual([
    { method: 'PATCH', path: '/jobs/2', body: { changeset: { retries: 3 } } },
    { method: 'POST', path: '/incidents/1/resolution', body: {} },
    { method: 'POST', path: '/incidents/3/resolution', body: {} },
  ]);
});

it.each([
  [EDITS, { ...EDITS, refreshCopies: true }],
  [{ refresh: ['to'] }, { refresh: ['to'] }],
  [
    { ...EDITS, force: true, refreshCopies: false },
    { ...EDITS, force: true, refreshCopies: false },
  ],
  [
    { ...EDITS, incidents: [OF_JOB, OF_MAPPING] },
    { ...EDITS, refreshCopies: true, otherIncidentKeys: ['3'] },
  ],
])('begins with one correction that has only what was chosen (%#)', (chosen, body) => {
  expect(stepsOf({ ...RETRY, ...chosen })[0]).toEqual({
    method: 'POST',
    path: '/grevy/incidents/1/correction',
    body,
  });
});

const FAILED = { ...OF_JOB, errorType: 'JOB_NO_RETRIES' };
const removal = (scopeKey: string) => ({ path: 'iban', scopeKey, unset: true });

it.each([
  [{}, 'grevy retry --retries 3 1'],
  [{ retries: 1 }, 'grevy resolve 1'],
  [{ force: true }, 'grevy retry --retries 3 1'],
  [{ incidents: [{ ...OF_MAPPING, errorType: 'IO_MAPPING_ERROR' }] }, 'grevy resolve 3'],
  [{ incidents: [FAILED, FAILED], retries: 1 }, 'grevy resolve instance:9 element:pay'],
  [{ retries: 1, refresh: ['a', 'b'], force: true }, 'grevy resolve 1 --refresh a --refresh b --force'],
  [{ retries: 1, edits: [removal('7')] }, 'grevy resolve 1 --unset iban --variable-scope 7'],
  [{ edits: [removal('7'), removal('8')] }, undefined],
])('shows the command for a repair with %j', (chosen, command) => {
  expect(retryCommandOf({ ...RETRY, incidents: [FAILED], ...chosen }, '9', 'pay')).toBe(command);
});

it('shows no command for no edits', () => {
  expect(editCommandOf([], '9', true)).toBeUndefined();
});

const ITEM_FIELD = { ...removal('7'), path: 'item.iban' };

it.each([
  [[ITEM_FIELD], true, 'grevy set-variables 7 --unset item.iban'],
  [[removal('7')], true, 'grevy set-variables 7 --local --unset iban'],
  [[removal('9')], false, 'grevy set-variables 9 --unset iban --no-refresh-copies'],
  [[ITEM_FIELD, removal('7')], true, undefined],
])('shows --local only where the command needs it (%#)', (edits, refreshCopies, command) => {
  expect(editCommandOf(edits, '9', refreshCopies)).toBe(command);
});
