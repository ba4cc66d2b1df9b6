// The cases that a server's tests do not reach: chosen events, callers who do not sign in, and an upgrade.
import { ExportedRecord } from '@grevy/exporter-api';
import { exampleRecord } from '@grevy/exporter-api/testing';
import { GROUP_ASSIGNMENT_ACTION, makeKey, RESOLVE_GROUP_NAMES_ACTION } from '@grevy/protocol';
import { expect, test } from 'vitest';
import { TaskEventReader } from '../src/tasks/task-event-reader.js';

const ALL = ['new', 'assigned', 'overdue'];

/** Each record is caused by the one before it. */
function kindsOf(
  kinds: readonly string[],
  ...records: readonly (readonly [intent: string, value: object])[]
) {
  const reader = new TaskEventReader(kinds);
  return records.flatMap(([intent, fields], index) => {
    const value = { assignee: '', action: '', dueDate: '', changedAttributes: [], ...fields };
    const record = exampleRecord(
      'USER_TASK',
      { position: index + 1, key: makeKey(1, 1), intent, value },
      '8.9',
    );
    return reader.eventsOf(new ExportedRecord(record, 0, '8.9')).map(({ kind }) => kind);
  });
}

test.each([
  [ALL, ['assigned', 'overdue']],
  [['new'], ['new']],
  [['overdue'], ['overdue']],
])(
  'with the events %j, a task that is created with an assignee and a due date gives %j',
  (kinds, expected) => {
    const task = { assignee: 'ana', dueDate: '2026-03-02T15:35:00+02:00' };

    expect(
      kindsOf(
        kinds,
        ['CREATING', task],
        ['CREATED', { ...task, assignee: '' }],
        ['ASSIGNING', task],
        ['ASSIGNED', task],
      ),
    ).toEqual(expected);
  },
);

test.each([
  ['CLAIM', []],
  ['ASSIGN', ['assigned']],
])('without a sign-in, %s gives %j', (intent, expected) => {
  const change = { assignee: 'ana', action: 'take', changedAttributes: ['assignee'] };

  expect(kindsOf(ALL, [intent, change], ['ASSIGNED', change])).toEqual(expected);
});

test('a claim is recognized also if its command came before a restart', () => {
  expect(
    kindsOf(ALL, ['ASSIGNED', { assignee: 'ana', action: 'claim', changedAttributes: ['assignee'] }]),
  ).toEqual([]);
});

test.each([
  ['update', 'candidateGroupsList', ['new']],
  ['update', 'priority', []],
  [RESOLVE_GROUP_NAMES_ACTION, 'candidateGroupsList', []],
])('the action %s that changes %s gives %j', (action, attribute, expected) => {
  expect(kindsOf(ALL, ['UPDATED', { action, changedAttributes: [attribute] }])).toEqual(expected);
});

test('a group assignment that waits for listeners is one event, which its sender is not notified of', () => {
  const reader = new TaskEventReader(ALL);
  const changedAttributes = ['assignee', 'candidateGroupsList'];
  const value = { assignee: '', action: GROUP_ASSIGNMENT_ACTION, changedAttributes };
  const records = [
    { position: 1, intent: 'UPDATE', sender: { kind: 'user', name: 'ana' } },
    { position: 2, intent: 'UPDATING' },
    { position: 10, intent: 'ASSIGNING' },
    { position: 20, intent: 'ASSIGNED' },
  ].map((details) => exampleRecord('USER_TASK', { ...details, key: makeKey(1, 1), value }, '8.9'));

  const events = records.flatMap((record) => reader.eventsOf(new ExportedRecord(record, 0, '8.9')));

  expect(events).toMatchObject([{ kind: 'new', actor: 'ana' }]);
});
