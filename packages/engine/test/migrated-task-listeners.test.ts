// A user task migrates while one of its changes waits for a listener (spec 31 §9).
import { expect, it } from 'vitest';
import { OperatedInstance } from '@grevy/test-support/engine/operated-instance';

const model = (id: string, listeners: string) => `process ${id}
  start: startEvent
  review: userTask native=true taskListeners=${listeners}
  next: serviceTask type=next
  f1: start -> review
  f2: review -> next`;

it('resolves the incident of a listener with the listener of the target', () => {
  const instance = new OperatedInstance([model('p', '"creating:=missing"'), model('q', 'creating:notify')]);

  expect(instance.migrateTo('q').kind).toBe('accepted');

  expect(instance.play('resolve').jobs).toEqual(['notify']);
  instance.play('listener review');
  expect(instance.events('USER_TASK', 'CREATED')).toMatchObject([{ value: { bpmnProcessId: 'q' } }]);
});

it('keeps the job, the variables, the corrections and the request of a completion', () => {
  const listeners = 'completing:first,completing:second';
  const instance = new OperatedInstance([model('p', listeners), model('q', listeners)]);
  instance.play(
    'task COMPLETE review {"variables":{"ok":true}}',
    'listener review {"corrections":{"priority":9}}',
  );

  instance.migrateTo('q');

  expect(instance.jobs).toEqual(['second']);
  expect(instance.play('listener review').jobs).toEqual(['next']);
  expect(instance.events('USER_TASK', 'COMPLETED')).toMatchObject([
    { value: { bpmnProcessId: 'q', priority: 9, variables: '{"ok":true}', action: 'complete' } },
  ]);
  expect(instance.answerTo('late-answer')).toMatch(/^< USER_TASK COMPLETED/);
});

it.each([
  ['fewer', 'completing:a,completing:b', 'completing:a'],
  ['more', 'completing:a', 'completing:a,completing:b,completing:c'],
])('calls a later global listener once if the target has %s listeners', (_count, source, target) => {
  const instance = new OperatedInstance([model('p', source), model('q', target)]);
  instance.play(
    'send GLOBAL_LISTENER CREATE - {"id":"g","type":"global","eventTypes":["completing"],"afterNonGlobal":true}',
    'task COMPLETE review',
    'listener review',
  );

  instance.migrateTo('q');
  while (!instance.jobs.includes('next')) instance.play('listener review');

  expect(instance.events('JOB', 'CREATED').filter(({ value }) => value.type === 'global')).toHaveLength(1);
});
