// A process instance whose termination waits for a `canceling` listener can be ended and migrated (spec 31 §5.1).
import { NO_KEY } from '@grevy/protocol';
import { describe, expect, it } from 'vitest';
import { EngineDriver } from '@grevy/test-support/engine/engine-driver';
import { OperatedInstance } from '@grevy/test-support/engine/operated-instance';
import { CANCELING_WAITS } from '@grevy/test-support/models/canceling-waits';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { batchOperationSteps } from '../src/index.js';

const WORKING = 'taskListeners=canceling:notify';
const BROKEN = 'taskListeners="canceling:=missing"';
const waitAfter = (name: string) => CANCELING_WAITS.find((wait) => wait.name === name);
const canceled = (listeners: string) =>
  new OperatedInstance(waitAfter('a cancellation').models('p', listeners)).play('cancel p');

describe.each(CANCELING_WAITS)('after $name', (wait) => {
  it.each([
    ['an incident', BROKEN, []],
    ['a failed job', WORKING, ['fail review retries=0']],
  ])('a repeated cancellation ends the instance whose listener has %s', (_fault, listeners, steps) => {
    const instance = new OperatedInstance(wait.models('p', listeners)).play(...wait.steps, ...steps);
    if (!wait.steps.includes('cancel p')) instance.play('cancel p');
    expect(instance.elements).toContain('review');

    expect(instance.play('cancel p').entityCount).toBe(0);
  });

  it('a repeated cancellation leaves a healthy listener alone', () => {
    const instance = new OperatedInstance(wait.models('p', WORKING)).play(...wait.steps, 'cancel p');
    const before = instance.driver.state.tables.dump();

    expect(instance.play('cancel p').driver.state.tables.dump()).toEqual(before);
    expect(instance.play('listener review').entityCount).toBe(0);
  });

  it('a cancellation with the option skips a healthy listener', () => {
    const instance = new OperatedInstance(wait.models('p', WORKING)).play(...wait.steps);

    expect(instance.play('force-cancel p').entityCount).toBe(0);
  });

  it('the instance migrates, and goes on after the listener of the target', () => {
    const instance = new OperatedInstance([...wait.models('p', BROKEN), ...wait.models('q', WORKING)]);
    instance.play(...wait.steps);

    expect(instance.migrateTo('q')).toMatchObject({ kind: 'accepted' });
    if (instance.elements.includes('p-child')) instance.migrateTo('q-child', 'p-child');

    expect(instance.play('resolve').jobs).toEqual(['notify']);
    expect(instance.play('listener review').jobs).toEqual(wait.jobsAfterwards);
  });
});

it.each(['an error', 'a terminate end event', 'a conditional event sub-process'])(
  'rejects a migration that would lose %s',
  (name) => {
    const wait = waitAfter(name);
    const [target] = wait
      .models('q', WORKING)
      .map((model) => model.replace(/\b(stop|stopped|handler)\b(?! =)/g, '$1-2'));
    const instance = new OperatedInstance([...wait.models('p', WORKING), target]).play(...wait.steps);

    expect(instance.migrateTo('q').reason).toMatch(/'(stop|stopped|handler)' has .* is not mapped/);
  },
);

it('ends a terminating called instance, whose call activity then goes on', () => {
  const wait = waitAfter('a boundary event of a call activity');
  const instance = new OperatedInstance(wait.models('p', BROKEN)).play(...wait.steps);

  expect(instance.play('set call {"team":"a"}', 'cancel p-child').jobs).toEqual(['next']);
});

it.each(['-review', '-#review', '-box', '-p'])(
  'ends a terminating instance with the instruction %s',
  (instruction) => {
    expect(canceled(BROKEN).play(`modify p ${instruction}`).entityCount).toBe(0);
  },
);

it('says why nothing can be activated in a terminating instance', () => {
  expect(canceled(BROKEN).answerTo('modify p #review>spare')).toMatch(/^< INVALID_STATE .*skipListeners/);
});

describe('with several listeners', () => {
  const model = `process p listeners=cancel:refund,cancel:archive
    start: startEvent
    a: userTask native=true taskListeners=canceling:first,canceling:second
    b: userTask native=true taskListeners=canceling:other
    f1: start -> a
    f2: start -> b`;

  it.each([[[]], [['suspend-instance p']]])('skips only the one that has an incident, after %j', (steps) => {
    const instance = new OperatedInstance([model]).play(...steps, 'cancel p');

    expect(instance.play('fail a retries=0', 'cancel p').jobs).toEqual(['other', 'second']);
    expect(instance.play('listener a', 'listener b', 'cancel p').jobs).toEqual(['refund']);
    expect(instance.play('fail p retries=0', 'cancel p').jobs).toEqual(['archive']);
    expect(instance.play('fail p retries=0', 'cancel p').entityCount).toBe(0);
  });

  it.each([[[]], [['suspend-instance p']]])(
    'calls none if the first cancellation has the option, after %j',
    (steps) => {
      const instance = new OperatedInstance([model]).play(...steps, 'force-cancel p');

      expect([instance.entityCount, instance.events('JOB', 'CREATED')]).toEqual([0, []]);
    },
  );
});

function deployed(model: string, options = {}) {
  const driver = new EngineDriver(options);
  driver.deploy([{ resourceName: 'p.bpmn', resource: Buffer.from(modelToXml(model)) }]);
  return driver;
}

it('ends an instance that a runtime instruction has interrupted, as an item of a batch operation', () => {
  const driver = deployed(waitAfter('a cancellation').models('p', BROKEN)[0]);
  const { processInstanceKey } = driver.send('PROCESS_INSTANCE_CREATION', 'CREATE', NO_KEY, {
    bpmnProcessId: 'p',
    runtimeInstructions: [{ type: 'TERMINATE_PROCESS_INSTANCE', afterElementId: 'work' }],
  }).record.value;
  driver.send('JOB', 'COMPLETE', [...driver.state.jobs.entries()][0][0], {});
  expect(driver.state.instanceOf(processInstanceKey).state).toBe('ELEMENT_TERMINATING');

  const { key } = driver.send('BATCH_OPERATION_CREATION', 'CREATE', NO_KEY, {
    batchOperationType: 'CANCEL_PROCESS_INSTANCE',
  }).record;
  driver.send('BATCH_OPERATION_CHUNK', 'CREATE', key, {
    batchOperationKey: key,
    chunkNumber: 1,
    items: [
      {
        itemKey: processInstanceKey,
        decisionNumber: 0,
        messageType: 'NONE',
        processInstanceKey,
        tenantId: '<default>',
      },
    ],
  });
  driver.send('BATCH_OPERATION_LIFECYCLE_MANAGEMENT', 'START', key, { batchOperationKey: key });
  driver.receive(batchOperationSteps(driver.state, 5));

  expect(driver.state.elementInstances.size).toBe(0);
});

describe('with more tasks than one batch ends', () => {
  const many = `process p
    start: startEvent
    review: userTask native=true ${BROKEN} loop.inputCollection="=for i in 1..250 return i"
    f1: start -> review`;
  const elementsAfterCancellations = (count: number, options: object, value = {}) => {
    const driver = deployed(many, options);
    const { processInstanceKey } = driver.create('p').record.value;
    for (let sent = 0; sent < count; sent += 1)
      driver.send('PROCESS_INSTANCE', 'CANCEL', processInstanceKey, value);
    return driver.state.elementInstances.size;
  };

  it('goes on in further batches', () => {
    expect(elementsAfterCancellations(2, { limits: { maxBatchBytes: 100_000 } })).toBe(0);
    expect(
      elementsAfterCancellations(1, { limits: { maxBatchBytes: 100_000 } }, { skipsListeners: true }),
    ).toBe(0);
  });
});
