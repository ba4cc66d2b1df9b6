// The sentences for the events of an instance, and the requests for their pages.
import { expect, it } from 'vitest';
import {
  eventsPath,
  formatScopes,
  lacksEarlierEvents,
  sentenceOf,
  withEarlierEvents,
} from '../src/instance-events.js';

const NAMES = { user: (id: string) => id.toUpperCase(), group: (id: string) => `${id} team` };
const at = (type: string, name = 'Pay', item = null) => ({ element: { id: 'pay', name, type, item } });
const EVENT = {
  ...{ ...at('SERVICE_TASK'), processName: 'Order', version: null, actor: null, isBatchOperation: false },
  ...{ assignee: null, failures: null, errorCode: null, messageName: null, signalName: null },
};
const NOWHERE = { element: null };
const ADA = { actor: { kind: 'USER', name: 'ada' } };
const SHOP = { actor: { kind: 'CLIENT', name: 'shop' } };
const WORKER = { actor: { kind: 'WORKER', name: 'till' } };
const BATCH = { isBatchOperation: true };
const TARGETS = { targets: [{ name: 'Pack' }, { name: 'Ship' }] };
const restart = (from: string) => ({ restart: { from, sourceProcessInstanceKey: '7' } });

it.each([
  ['INSTANCE_STARTED', NOWHERE, '[Order] was started'],
  [
    'INSTANCE_STARTED',
    { ...at('START_EVENT', 'pay'), actor: { kind: 'CLIENT', name: null } },
    'A client started [Order]',
  ],
  [
    'INSTANCE_STARTED',
    { ...SHOP, version: 2, signalName: 'go' },
    'The client shop started [Order] v2 at Pay with the signal go',
  ],
  [
    'INSTANCE_STARTED',
    { ...restart('BEGINNING'), ...TARGETS },
    '[Order] was restarted from the beginning, in place of the instance 7',
  ],
  [
    'INSTANCE_STARTED',
    { ...restart('CANCELLATION'), ...TARGETS },
    '[Order] was restarted at Pack, Ship, in place of the instance 7',
  ],
  ['INSTANCE_STARTED', restart('CANCELLATION'), '[Order] was restarted, in place of the instance 7'],
  ['INSTANCE_COMPLETED', {}, '[Order] ended at Pay'],
  ['INSTANCE_COMPLETED', NOWHERE, '[Order] ended'],
  ['INSTANCE_CANCELED', { ...NOWHERE, ...ADA, ...BATCH }, 'ADA canceled [Order] in a batch operation'],
  ['INSTANCE_CANCELED', { errorCode: 'E1' }, '[Order] ended with the error E1'],
  ['INSTANCE_OUTCOME_UNKNOWN', NOWHERE, '[Order] ended in a gap of the history'],
  [
    'ELEMENT_COMPLETED',
    { ...SHOP, signalName: 'go' },
    'The signal go arrived at [Pay], sent by the client shop',
  ],
  ['ELEMENT_COMPLETED', at('END_EVENT'), 'Reached [Pay]'],
  ['ELEMENT_COMPLETED', at('PARALLEL_GATEWAY'), 'Passed [Pay]'],
  [
    'ELEMENT_COMPLETED',
    { ...at('SERVICE_TASK', 'Pay', 2), ...WORKER },
    '[Pay #2] was completed by the worker till',
  ],
  ['ELEMENT_COMPLETED', { ...ADA, assignee: 'bo' }, 'ADA completed [Pay]'],
  [
    'ELEMENT_COMPLETED',
    { ...SHOP, assignee: 'bo' },
    'The client shop completed [Pay] while it was assigned to BO',
  ],
  ['ERROR_THROWN', {}, '[Pay] ended with an error'],
  ['MESSAGE_RECEIVED', { messageName: 'paid' }, 'The message paid arrived at [Pay]'],
  ['MESSAGE_MISSED', { ...ADA, messageName: 'paid' }, 'The message paid missed [Pay], sent by ADA'],
  ['JOB_TIMED_OUT', WORKER, 'The job of [Pay] timed out at the worker till, and may run again'],
  ['JOB_FAILED', { failures: 3 }, 'Attempt 3 failed at [Pay]'],
  ['JOB_FAILED', {}, 'Attempt 1 failed at [Pay]'],
  ['JOB_RETRIED', ADA, 'ADA retried [Pay]'],
  ['CHANGED', {}, '[Pay] was changed'],
  ['INCIDENT_CREATED', { failures: 1 }, 'An incident stopped [Pay]'],
  ['INCIDENT_CREATED', { failures: 2 }, 'An incident stopped [Pay] after 2 failed attempts'],
  ['INCIDENT_RESOLVED', {}, 'The incident at [Pay] was resolved'],
  ['INCIDENT_RESOLVED', { ...ADA, ...BATCH }, 'ADA resolved the incident at [Pay] in a batch operation'],
  ['TASK_ASSIGNED', { ...ADA, assignee: 'ada' }, 'ADA claimed [Pay]'],
  ['TASK_ASSIGNED', { ...ADA, assignee: 'bo' }, 'ADA assigned [Pay] to BO'],
  ['TASK_ASSIGNED', { ...SHOP, assignee: 'shop' }, 'The client shop assigned [Pay] to SHOP'],
  ['TASK_ASSIGNED_TO_GROUP', { assignee: 'sales' }, '[Pay] was assigned to the group sales team'],
  ['ROW_SKIPPED', {}, 'Somebody skipped a row of [Pay]'],
  ['VARIABLES_WRITTEN', {}, 'Variables were set at [Pay]'],
  ['VARIABLES_WRITTEN', NOWHERE, 'Variables were set in [Order]'],
  ['MODIFIED', TARGETS, 'Somebody moved tokens in [Order] to Pack, Ship'],
  ['MIGRATED', { version: 3, ...BATCH }, 'Somebody migrated the instance to [Order] v3 in a batch operation'],
])('%s (%#)', (kind, fields, sentence) => {
  const [before, subject, after] = sentenceOf({ ...EVENT, kind, ...fields }, NAMES);
  expect(`${before}[${subject}]${after}`).toBe(sentence);
});

it.each([
  ['JOB_UPDATED', 'updated the job of Pay'],
  ['TASK_CHANGE_DENIED', 'tried to change or complete Pay'],
  ['VARIABLES_SET', 'changed variables of Order'],
  ['MODIFIED', 'moved tokens in Order'],
  ['MIGRATED', 'migrated the instance, which now runs Order'],
  ['CANCELING', 'began to cancel Order'],
])('%s names its actor, or somebody', (kind, deed) => {
  const sentences = [ADA, {}].map((actor) => sentenceOf({ ...EVENT, kind, ...actor }).join(''));
  expect(sentences).toEqual([`ada ${deed}`, `Somebody ${deed}`]);
});

it('names a group by its ID unless it is given names', () => {
  const event = { ...EVENT, kind: 'TASK_ASSIGNED_TO_GROUP', assignee: 'sales' };
  expect(sentenceOf(event).join('')).toBe('Pay was assigned to the group sales');
});

it('names the calls and loop items around an event', () => {
  const scopes = [
    { name: 'Check', item: null },
    { name: 'Line', item: 3 },
  ];
  expect(formatScopes({ scopes })).toBe('Check › Line #3');
});

it('asks for earlier events until the limit or the beginning is reached', () => {
  const wanted = { limit: 3, allSteps: true };
  const latest = { items: ['b', 'c'], earlierCursor: 'b' };
  const all = withEarlierEvents(latest, { items: ['a'], earlierCursor: 'a' });

  expect(eventsPath('1', wanted)).toBe('/grevy/process-instances/1/events?allSteps=true&limit=3');
  expect(eventsPath('1', wanted, latest)).toMatch(/limit=1&before=b$/);
  expect(all).toEqual({ items: ['a', 'b', 'c'], earlierCursor: 'a' });
  expect(
    [latest, all, { ...latest, earlierCursor: null }].map((known) => lacksEarlierEvents(known, wanted)),
  ).toEqual([true, false, false]);
});
