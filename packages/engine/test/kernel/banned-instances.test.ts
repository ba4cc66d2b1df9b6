// A banned process instance can be canceled, and rejects every other request (ADR 271).
import { NO_KEY } from '@grevy/protocol';
import { expect, test } from 'vitest';
import { InstanceScene } from '@grevy/test-support/engine/instance-scene';

const CHILD = `process child listeners=cancel:cleanUp
  start: startEvent
  charge: serviceTask type=charge loop.inputCollection="=for i in 1..n return i"
  late: boundaryEvent attachedTo=charge timeDuration=PT1H
  review: userTask native=true
  handler: subProcess triggeredByEvent=true {
    noted: startEvent interrupting=false onMessage=note correlationKey="=k"
    file: serviceTask type=file
    f3: noted -> file
  }
  f1: start -> charge
  f2: start -> review`;
const PARENT = `process parent
  start: startEvent
  scope: subProcess {
    inner: startEvent
    call: callActivity calls=child
    timeout: boundaryEvent attachedTo=call timeDuration=PT1M
    f2: inner -> call
  }
  f1: start -> scope`;
const VARIABLES = { n: 1, k: 'k' };

function hierarchy(options = {}, n = 1) {
  const scene = new InstanceScene([CHILD, PARENT], options);
  const parent = scene.start('parent', { ...VARIABLES, n });
  scene.publish('note', {}, 0);
  return { scene, parent, child: scene.rows('jobs')[0].processInstanceKey };
}

function deleteDefinitionOf(scene, key) {
  const resourceKey = scene.state.instanceOf(key).value.processDefinitionKey;
  scene.send('RESOURCE_DELETION', 'DELETE', NO_KEY, { resourceKey });
  expect(scene.state.processDefinitions.has(resourceKey)).toBe(false);
}

test('a large banned instance is canceled and deleted', () => {
  const scene = new InstanceScene([CHILD], { limits: { maxBatchBytes: 30_000 } });
  const key = scene.start('child', { ...VARIABLES, n: 300 });
  scene.ban(key);
  scene.restart();

  expect(scene.cancel(key).kind).toBe('accepted');

  scene.assertNothingIsLeft();
  expect(
    scene.send('HISTORY_DELETION', 'DELETE', NO_KEY, { resourceKey: key, resourceType: 'PROCESS_INSTANCE' })
      .kind,
  ).toBe('accepted');
});

test.each([
  ['its caller is canceled', ({ scene, parent }) => scene.cancel(parent)],
  ['a boundary event interrupts its call activity', ({ scene }) => scene.advance(60_000)],
  [
    'its definition is deleted and its caller is canceled',
    ({ scene, parent, child }) => {
      deleteDefinitionOf(scene, child);
      scene.cancel(parent);
    },
  ],
])('a banned called instance ends when %s', (_, end) => {
  const started = hierarchy();
  started.scene.ban(started.child);

  end(started);

  started.scene.assertNothingIsLeft();
  expect(started.scene.state.bannedInstances.size).toBe(0);
});

test('a cancellation reaches a called instance that was banned during its termination', () => {
  const { scene, parent, child } = hierarchy();
  scene.cancel(parent);
  scene.ban(child);

  scene.cancel(parent);

  scene.assertNothingIsLeft();
});

test.each([false, true])(
  'a banned caller waits for the listener of its called instance (definition deleted: %s)',
  (isDeleted) => {
    const { scene, parent } = hierarchy({}, 150);
    scene.ban(parent);
    if (isDeleted) deleteDefinitionOf(scene, parent);

    scene.cancel(parent);
    scene.cancel(parent);

    expect(scene.rows('jobs')).toMatchObject([{ type: 'cleanUp' }]);
    scene.send('JOB', 'COMPLETE', scene.rows('jobs')[0].key, {});
    scene.assertNothingIsLeft();
  },
);

test('jobs and messages go to the other instances', () => {
  const { scene, child } = hierarchy();
  const other = scene.start('child', VARIABLES);
  scene.ban(child);

  const polled = scene.send('JOB_BATCH', 'ACTIVATE', NO_KEY, {
    type: 'charge',
    timeout: 1,
    maxJobsToActivate: 9,
  });
  const correlated = scene.send('MESSAGE_CORRELATION', 'CORRELATE', NO_KEY, {
    name: 'note',
    correlationKey: 'k',
  });

  expect(polled.record.value.jobs).toMatchObject([{ processInstanceKey: other }]);
  expect(correlated.record.value.processInstanceKey).toBe(other);
});

test('every other request is rejected, and another tenant does not learn of the ban', () => {
  const { scene, child: processInstanceKey } = hierarchy();
  const [job] = scene.rows('jobs');
  const [[taskKey]] = scene.state.userTasks.native.entries();
  scene.ban(processInstanceKey);
  const modification = [
    'PROCESS_INSTANCE_MODIFICATION',
    'MODIFY',
    processInstanceKey,
    { processInstanceKey },
  ];

  for (const request of [
    modification,
    [
      'PROCESS_INSTANCE_MIGRATION',
      'MIGRATE',
      processInstanceKey,
      { processInstanceKey, targetProcessDefinitionKey: job.processDefinitionKey },
    ],
    ['PROCESS_INSTANCE_BUSINESS_ID', 'ASSIGN', processInstanceKey, { processInstanceKey, businessId: 'A' }],
    ['PROCESS_INSTANCE_SUSPENSION', 'SUSPEND', processInstanceKey, {}],
    ['VARIABLE_DOCUMENT', 'UPDATE', NO_KEY, { scopeKey: processInstanceKey, variables: '{"n":2}' }],
    ['USER_TASK', 'COMPLETE', taskKey, {}],
    ['JOB', 'COMPLETE', job.key, {}],
    ['JOB', 'FAIL', job.key, { retries: 1 }],
    ['JOB', 'YIELD', job.key, { processInstanceKey }],
  ])
    expect(scene.send(...request)?.reason, request[0]).toContain('it is banned');
  expect(scene.send(...modification, ['other']).rejectionType).toBe('NOT_FOUND');
});

test('a client that waits for the result is told of the ban', () => {
  const scene = new InstanceScene([CHILD]);
  scene.send('PROCESS_INSTANCE_CREATION', 'CREATE_WITH_AWAITING_RESULT', NO_KEY, {
    bpmnProcessId: 'child',
    variables: JSON.stringify(VARIABLES),
  });

  scene.ban(scene.rows('jobs')[0].processInstanceKey);

  expect(scene.responses.at(-1).reason).toContain('it is banned');
});

test('banned callers end also if their termination needs further batches', () => {
  const caller = (id: string, called: string) =>
    `process ${id}\n start: startEvent\n call: callActivity calls=${called}\n f: start -> call`;
  const models = [
    'process c listeners=cancel:tidy\n start: startEvent\n work: serviceTask type=t\n f: start -> work',
    caller('b', 'c'),
    caller('a', 'b'),
  ];
  const scene = new InstanceScene(models, { limits: { maxBatchBytes: 8_000 } });
  const root = scene.start('a');
  scene.ban(root);
  scene.cancel(root);

  scene.send('JOB', 'COMPLETE', scene.rows('jobs')[0].key, {});

  expect(scene.written('CONTINUE_TERMINATING_ELEMENT')).toMatchObject([{ bpmnProcessId: 'a' }]);
  scene.assertNothingIsLeft();
});

test('the steps that were under way when an instance was banned are dropped', { tags: 'long' }, () => {
  const { scene, child } = hierarchy();
  const { elementInstanceKey } = scene.rows('jobs')[0];
  const { value } = scene.state.instanceOf(elementInstanceKey);
  scene.ban(child);
  const before = scene.rows('elementInstances');

  scene.receive(
    ['COMPLETE_ELEMENT', 'TERMINATE_ELEMENT'].map((intent) => ({
      valueType: 'PROCESS_INSTANCE',
      intent,
      key: elementInstanceKey,
      value,
    })),
  );

  expect(scene.rows('elementInstances')).toEqual(before);
  expect(scene.state.instanceOf(elementInstanceKey).state).toBe('ELEMENT_ACTIVATED');
});
