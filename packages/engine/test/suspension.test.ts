// A process instance can be suspended at any step and with any size, and ends as it would have without (spec 36 §2, ADR 221).
import { FEATURE_LEVELS, NO_KEY, requiredFeatureLevel, VALUE_TYPES } from '@grevy/protocol';
import { describe, expect, it } from 'vitest';
import { batchOperationScene } from '@grevy/test-support/engine/batch-operation-scene';
import { EngineDriver } from '@grevy/test-support/engine/engine-driver';
import { OperatedInstance } from '@grevy/test-support/engine/operated-instance';
import { dueReadyRoleUpgrade, dueTimers } from '../src/index.js';

const process = (body: string, first = 'x') =>
  `process p\n start: startEvent\n go: serviceTask type=go\n ${body}\n f1: start -> go\n f2: go -> ${first}`;
const CHILD = 'process child\n begin: startEvent\n inner: task\n g: begin -> inner';
const WAITING_CHILD = 'process child\n begin: startEvent\n inner: serviceTask type=inner\n g: begin -> inner';

const STEPS = {
  'multi-instance': 'x: task loop.inputCollection="=[1,2,3]"',
  calls: 'x: callActivity calls=child loop.inputCollection="=[1,2]"',
  compensation:
    'x: task\n undone: boundaryEvent attachedTo=x compensatedBy=undo\n undo: task isForCompensation=true\n' +
    ' throw: intermediateThrowEvent compensate=*\n f3: x -> throw',
  'ad-hoc': 'x: adHocSubProcess activeElements=\'=["one","two"]\' {\n one: task\n two: task\n }',
  error:
    'x: subProcess {\n s: startEvent\n e: endEvent error=E\n g: s -> e\n }\n caught: boundaryEvent attachedTo=x error=E',
  condition:
    'x: parallelGateway\n w: intermediateCatchEvent condition="=done"\n t: scriptTask script="=true" result=done\n f3: x -> w\n f4: x -> t',
};

const completed = (instance: OperatedInstance) =>
  instance
    .events('PROCESS_INSTANCE', 'ELEMENT_COMPLETED')
    .map(({ value }) => value.elementId)
    .sort();

describe.each(Object.entries(STEPS))('%s', (_name, body) => {
  const expected = completed(new OperatedInstance([process(body), CHILD]).play('complete go'));

  // The first batch ends after so many commands, and the suspension stands before the others.
  it.each([1, 2, 3, 4, 5, 6, 7, 8, 10, 12])(
    'goes on after a suspension behind command %i',
    (maxCommandsInBatch) => {
      const instance = new OperatedInstance([process(body), CHILD], { maxCommandsInBatch });
      instance.play('pause', 'complete go', 'suspend-instance p called', 'resume');
      const [suspended] = instance.events('PROCESS_INSTANCE_SUSPENSION', 'SUSPENDED');

      if (suspended !== undefined) {
        const later = instance
          .events('PROCESS_INSTANCE', 'ELEMENT_COMPLETED')
          .filter(({ position }) => position > suspended.position);
        expect(later).toEqual([]);
        instance.driver.restart();
        instance.play('resume-instance p called');
      }

      expect(completed(instance)).toEqual(expected);
      expect(instance.entityCount + instance.driver.state.suspensions.deferredCommands.size).toBe(0);
    },
  );
});

it('leaves nothing behind when it is canceled in the middle of a step', () => {
  const instance = new OperatedInstance([process(STEPS.calls), CHILD], { maxCommandsInBatch: 5 });
  instance.play('pause', 'complete go', 'suspend-instance p called', 'resume', 'cancel p');

  const { suspensions } = instance.driver.state;
  expect([instance.entityCount, suspensions.table.size, suspensions.deferredCommands.size]).toEqual([
    0, 0, 0,
  ]);
});

it('releases the job of a canceling listener that was suspended before the cancellation', () => {
  const body = 'x: userTask native=true taskListeners=canceling:notify';
  const instance = new OperatedInstance([process(`${body}\n late: boundaryEvent attachedTo=x signal=late`)]);
  instance.play('complete go', 'signal late', 'suspend-instance p');
  expect(instance.answerTo('listener x')).toMatch(/it is suspended/);

  expect(instance.play('cancel p').answerTo('activate notify')).toMatch(/jobKeys=\[k/);
  expect(instance.play('listener x').entityCount).toBe(0);
});

describe('an instance that is larger than a batch', () => {
  const limits = { maxBatchBytes: 64 * 1024 };
  const loop = 'loop.inputCollection="=for i in 1..450 return i"';

  it('takes its jobs and timers out of what polls and checks read', () => {
    const body = `x: subProcess ${loop} {\n s: startEvent\n a: serviceTask type=a\n t: boundaryEvent attachedTo=a timeDuration=PT1M\n g: s -> a\n }`;
    const instance = new OperatedInstance([process(body)], limits);
    const { driver } = instance;
    instance.answerTo('complete go');
    const waiting = () => [
      [...driver.state.jobs.entries()].filter(([, { state }]) => state === 'ACTIVATABLE').length,
      dueTimers(driver.state, Infinity, Infinity, () => false).commands.length,
    ];

    instance.answerTo('suspend-instance p');
    expect(waiting()).toEqual([0, 0]);
    instance.answerTo('resume-instance p');
    expect(waiting()).toEqual([450, 450]);
  });

  it('takes all its called instances with it', { tags: 'long' }, () => {
    const instance = new OperatedInstance(
      [process(`x: callActivity calls=child ${loop}`), WAITING_CHILD],
      limits,
    );
    const { suspensions } = instance.driver.state;
    instance.answerTo('complete go');

    instance.answerTo('suspend-instance p called');
    expect(suspensions.table.size).toBe(451);
    instance.answerTo('resume-instance p called');
    expect(suspensions.table.size).toBe(0);
    expect(instance.events('PROCESS_INSTANCE_SUSPENSION', 'JOB_RELEASED')).toHaveLength(450);
  });
});

it('suspends in a batch operation, which skips what is suspended already', () => {
  const { cluster, coordinator, instances, start, finish, events } = batchOperationScene(2, 2);
  coordinator.send('PROCESS_INSTANCE_SUSPENSION', 'SUSPEND', instances[0], {});

  start('SUSPEND_PROCESS_INSTANCE', instances);
  finish();

  expect(cluster.partitions.map(({ state }) => state.suspensions.table.size)).toEqual([2, 2]);
  expect(
    events('BATCH_OPERATION_EXECUTION')
      .map(({ intent }) => intent)
      .sort(),
  ).toEqual(['EXECUTED', 'EXECUTED', 'EXECUTED', 'SKIPPED']);
});

it('keeps such a batch operation from older followers', () => {
  const value = VALUE_TYPES.BATCH_OPERATION_CREATION.value.create({
    batchOperationType: 'RESUME_PROCESS_INSTANCE',
  });

  expect(requiredFeatureLevel({ valueType: 'BATCH_OPERATION_CREATION', intent: 'CREATE', value })).toBe(
    FEATURE_LEVELS.ENGINE_OF_8_10,
  );
});

it('gives an operator from before the upgrade the permission to suspend, once', () => {
  const driver = new EngineDriver();
  const role = {
    ownerId: 'ann',
    role: 'operator',
    isExternal: true,
    scopes: [{ kind: 'process', id: 'order' }],
  };
  driver.send('READY_ROLE', 'GRANT', NO_KEY, role);
  const onOrder = () =>
    driver.records.findLast(({ recordType, value }) => recordType === 'EVENT' && value.resourceId === 'order')
      .value;
  const older = onOrder().permissionTypes.filter(
    (name) => !['SUSPEND_PROCESS_INSTANCE', 'CANCEL_PROCESS_INSTANCE'].includes(name),
  );
  driver.send('AUTHORIZATION', 'UPDATE', onOrder().authorizationKey, {
    ...onOrder(),
    permissionTypes: older,
    isExternal: true,
  });
  expect(onOrder().permissionTypes).toEqual(older);

  driver.restartOnLogOf(FEATURE_LEVELS.HARDENING);
  driver.receive([dueReadyRoleUpgrade(driver.state)]);

  expect(onOrder().permissionTypes).toEqual([...older, 'SUSPEND_PROCESS_INSTANCE']);
  expect(dueReadyRoleUpgrade(driver.state)).toBeUndefined();
});
