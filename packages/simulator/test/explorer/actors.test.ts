/** The oracle of actors accepts a sound log, and notices a wrong name in each place. */
import type { AnyRecord } from '@grevy/protocol';
import { expect, test } from 'vitest';
import { OperatedInstance } from '@grevy/test-support/engine/operated-instance';
import { checkActors } from '../../src/explorer/oracles/actors.js';

const { records } = new OperatedInstance([
  `process p
    start: startEvent
    review: userTask native=true taskListeners=completing:check out.completer="=completed by()"
    next: userTask in.actors='=[started by(), [["review", completed by("review")]]]'
    f1: start -> review
    f2: review -> next`,
]).play(
  'as user ann',
  'create p',
  'as user bob',
  'task COMPLETE review',
  'as user worker',
  'listener review',
).driver;

/** The log as an engine would write it that gives another name in the events that have the marker. */
function withEve(name: string, marker: string): readonly AnyRecord[] {
  return records.map((record) => {
    const text =
      record.valueType === 'VARIABLE' || record.valueType === 'JOB' ? JSON.stringify(record.value) : '';
    return text.includes(marker) ? { ...record, value: JSON.parse(text.replace(name, 'eve')) } : record;
  });
}

test('given the names of the senders, then there is no violation', () => {
  expect(() => checkActors(records)).not.toThrow();
});

test.each([
  ['started by()', 'ann', '"actors"'],
  ['completed by(id)', 'bob', '"actors"'],
  ['completed by()', 'bob', '"completer"'],
  ['the actor of a listener', 'bob', 'TASK_LISTENER'],
  ['the starter of a listener', 'ann', 'TASK_LISTENER'],
])('given another name for %s, then that is a violation', (subject, name, marker) => {
  expect(() => checkActors(withEve(name, marker))).toThrow(`actors: ${subject} is the sender`);
});
