// A user task migrates while one of its changes waits for a listener (spec 31 §9).
import { FEATURE_LEVELS } from '@grevy/protocol';
import { expect, it } from 'vitest';
import { EngineDriver } from '@grevy/test-support/engine/engine-driver';
import { OperatedInstance } from '@grevy/test-support/engine/operated-instance';
import { modelToXml } from '@grevy/test-support/models/model-language';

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

it('waits for the end of a rolling upgrade, because an older follower would drop the change', () => {
  const driver = new EngineDriver({ featureLevel: FEATURE_LEVELS.ENGINE_OF_8_9 });
  for (const id of ['p', 'q'])
    driver.deploy([
      { resourceName: `${id}.bpmn`, resource: Buffer.from(modelToXml(model(id, 'creating:a'))) },
    ]);
  const { processInstanceKey } = driver.create('p').record.value;
  const migrate = () =>
    driver.send('PROCESS_INSTANCE_MIGRATION', 'MIGRATE', processInstanceKey, {
      processInstanceKey,
      targetProcessDefinitionKey: driver.state.latestProcess('q', '<default>').value.processDefinitionKey,
      mappingInstructions: [{ sourceElementId: 'review', targetElementId: 'review' }],
    });

  expect(migrate()).toMatchObject({ rejectionType: 'INVALID_STATE' });
  driver.finishUpgrade();
  expect(migrate().kind).toBe('accepted');
});
