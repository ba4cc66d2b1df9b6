// Batch operations on one partition and on three: every item has a true outcome, and records alone control them.
import { makeKey, NO_KEY, partitionOfKey, VALUE_TYPES } from '@grevy/protocol';
import { expect, test } from 'vitest';
import { batchOperationSteps, failAbandonedSelection } from '../src/index.js';
import { batchOperationScene as scene, LIFECYCLE } from '@grevy/test-support/engine/batch-operation-scene';

test.each([1, 3])(
  'with %i partitions, each executes its own items once, also across restarts',
  (partitionCount) => {
    const { cluster, instances, create, addChunk, control, step, finish, events, running } = scene(
      partitionCount,
      5,
    );
    const key = create('CANCEL_PROCESS_INSTANCE');
    addChunk(key, 1, instances.slice(0, 3));
    expect(addChunk(key, 1, instances.slice(0, 3))).toMatchObject({ rejectionType: 'ALREADY_EXISTS' });
    addChunk(key, 2, instances.slice(3));
    step();
    expect(running()).toEqual(instances);

    control('START', key);
    step(2);
    expect(running()).toHaveLength(3 * partitionCount);
    for (let id = 1; id <= partitionCount; id += 1) cluster.restart(id);
    finish();

    expect(running()).toEqual([]);
    const executed = events('BATCH_OPERATION_EXECUTION');
    expect(executed.map(({ value }) => value.itemKey).sort()).toEqual(instances.toSorted());
    expect(executed.every(({ partitionId, value }) => partitionOfKey(value.itemKey) === partitionId)).toBe(
      true,
    );
    expect(events(LIFECYCLE).at(-1)).toMatchObject({ intent: 'COMPLETED', partitionId: 1 });
  },
);

test('a suspended operation waits, and a cancelled one never runs again', () => {
  const { cluster, instances, start, control, step, finish, running } = scene(3, 3);
  const key = start('CANCEL_PROCESS_INSTANCE', instances);
  const lateSteps = batchOperationSteps(cluster.partition(2).state, 25);
  expect(control('RESUME', key)).toMatchObject({ rejectionType: 'INVALID_STATE' });
  control('SUSPEND', key);
  cluster.partition(2).receive(lateSteps);
  step();
  expect(running()).toHaveLength(9);

  control('RESUME', key);
  step(1);
  control('CANCEL', key);
  cluster.restart(2);
  cluster.partition(2).receive(lateSteps);
  finish();
  expect(running()).toHaveLength(6);
  expect(control('RESUME', key)).toMatchObject({ rejectionType: 'NOT_FOUND' });
});

test('an abandoned selection fails on every partition without changing an item', () => {
  const { cluster, coordinator, instances, create, addChunk, control, finish, events, running } = scene(3, 1);
  const key = create('CANCEL_PROCESS_INSTANCE');
  addChunk(key, 1, instances);
  coordinator.receive([failAbandonedSelection(key)]);
  cluster.deliver();
  expect(control('START', key)).toMatchObject({ rejectionType: 'NOT_FOUND' });
  finish();
  expect(events(LIFECYCLE).map(({ intent }) => intent)).toEqual(['FAILED', 'FAILED', 'FAILED']);
  expect(running()).toEqual(instances);
});

test('a timeout that comes behind the start fails nothing', () => {
  const { coordinator, instances, start, finish, running } = scene(1, 1);
  coordinator.receive([failAbandonedSelection(start('CANCEL_PROCESS_INSTANCE', instances))]);
  finish();
  expect(running()).toEqual([]);
});

test('an operation fails when a partition has lost its items', () => {
  const { cluster, instances, create, addChunk, control, finish, events } = scene(2, 1);
  cluster.hold();
  const key = create('CANCEL_PROCESS_INSTANCE');
  addChunk(key, 1, instances);
  cluster.lose();
  control('START', key);
  finish();
  expect(events(LIFECYCLE).at(-1)).toMatchObject({
    intent: 'FAILED',
    value: { errorMessage: 'Partition 2 has lost the records with its items.' },
  });
});

test('two operations share the steps, and the second skips what the first has ended', () => {
  const { instances, start, step, finish, outcomes } = scene(1, 2);
  start('CANCEL_PROCESS_INSTANCE', instances);
  start('CANCEL_PROCESS_INSTANCE', instances);
  step(2);
  expect(outcomes()).toEqual(['EXECUTED', 'SKIPPED']);
  finish();
});

test('only a caller with all its tenants controls an operation', () => {
  const { create, control } = scene(1, 0);
  const key = create('CANCEL_PROCESS_INSTANCE', {}, ['a', 'b']);
  expect(control('CANCEL', key, ['a'])).toMatchObject({ rejectionType: 'NOT_FOUND' });
  expect(control('CANCEL', key, ['b', 'a', 'c'])).toMatchObject({ kind: 'accepted' });
});

test('the commands of the items name who has created the operation', () => {
  const { cluster, coordinator, instances, start, finish } = scene(2, 1);
  coordinator.sender = { kind: 'user', name: 'ada' };
  start('CANCEL_PROCESS_INSTANCE', instances);
  coordinator.sender = undefined;
  finish();
  const cancellations = cluster.journal.filter(({ intent }) => intent === 'CANCEL');
  expect(cancellations.map(({ sender }) => sender?.name)).toEqual(['ada', 'ada']);
});

test('a rejected item fails with the reason, and so does a banned one unless it is canceled', () => {
  const { coordinator, instances, start, finish, outcomes, reasons } = scene(1, 2);
  coordinator.engine.ban(instances[1], 0, 0);
  start('MIGRATE_PROCESS_INSTANCE', [instances[0]], { targetProcessDefinitionKey: makeKey(1, 9999) });
  finish();
  for (const type of ['MODIFY_PROCESS_INSTANCE', 'CANCEL_PROCESS_INSTANCE']) {
    start(type, [instances[1]]);
    finish();
  }
  expect(outcomes()).toEqual(['FAILED', 'FAILED', 'EXECUTED']);
  expect(reasons()).toEqual([
    expect.stringContaining('no process definition found'),
    expect.stringContaining('is banned'),
    '',
  ]);
  expect(coordinator.state.elementInstances.has(instances[1])).toBe(false);
});

test('the reason of an item shows that it was cut', () => {
  const { instances, start, finish, reasons } = scene(1, 1);
  const moveInstructions = [{ sourceElementId: 'pay', targetElementId: 'x'.repeat(20_000) }];
  start('MODIFY_PROCESS_INSTANCE', instances, { moveInstructions });
  finish();
  expect(reasons().map((reason) => [reason.length, reason.slice(-4)])).toEqual([[10_003, 'x...']]);
});

test('a modification moves the tokens that are there, and skips an instance without one', () => {
  const { coordinator, instances, start, finish, outcomes } = scene(1, 2);
  coordinator.send('JOB', 'COMPLETE', [...coordinator.state.childrenOf(instances[1])][0].jobKey, {});
  const moveInstructions = [{ sourceElementId: 'pay', targetElementId: 'ship' }];
  start('MODIFY_PROCESS_INSTANCE', instances, { moveInstructions });
  finish();
  expect(outcomes()).toEqual(['EXECUTED', 'SKIPPED']);
  const elementsOf = (key) => [...coordinator.state.childrenOf(key)].map(({ value }) => value.elementId);
  expect(instances.map(elementsOf)).toEqual([['ship'], ['ship']]);
});

test('an item whose records exceed a batch fails and is rolled back, and the next one is executed', () => {
  const { coordinator, instances, start, finish, outcomes, reasons, running } = scene(1, 2);
  const [large, small] = instances.map((key) => [...coordinator.state.childrenOf(key)][0].jobKey);
  const poll = { type: 'pay', timeout: 1, maxJobsToActivate: 1, worker: 'x'.repeat(100_000) };
  coordinator.send('JOB_BATCH', 'ACTIVATE', NO_KEY, poll);
  coordinator.send('JOB', 'FAIL', large, { retries: 0 });
  coordinator.send('JOB', 'FAIL', small, { retries: 0 });
  coordinator.engine.environment.limits.maxBatchBytes = 8192;
  const incidents = [large, small].map((jobKey) => coordinator.state.incidentOfJob(jobKey));
  start('RESOLVE_INCIDENT', incidents);
  finish();
  expect(outcomes()).toEqual(['FAILED', 'EXECUTED']);
  expect(reasons()[0]).toContain('too large');
  expect([large, small].map((key) => coordinator.state.jobs.get(key).value.retries)).toEqual([0, 1]);
  expect(running()).toEqual(instances);
});

test('the history of a running instance is not deleted', () => {
  const { coordinator, instances } = scene(1, 1);
  const deletion = { resourceKey: instances[0], resourceType: 'PROCESS_INSTANCE' };
  const remove = () => coordinator.send('HISTORY_DELETION', 'DELETE', NO_KEY, deletion);
  expect(remove()).toMatchObject({ rejectionType: 'INVALID_STATE' });
  coordinator.send('PROCESS_INSTANCE', 'CANCEL', instances[0], {});
  expect(remove()).toMatchObject({ kind: 'accepted' });
  coordinator.restart();
  expect([...coordinator.state.historyDeletions.all()]).toEqual([
    VALUE_TYPES.HISTORY_DELETION.value.create(deletion),
  ]);
});

test.each([
  ['before its start erases nothing', [], 300],
  ['after its start still erases its messages, in several batches', ['START'], 0],
  ['while it is suspended still erases its messages', ['START', 'SUSPEND'], 0],
])('an erasure that is canceled %s', (_name, intents, left) => {
  const { cluster, instances, create, addChunk, control, finish, outcomes } = scene(2, 1, {
    maxBatchBytes: 32_768,
  });
  const key = create('DELETE_PROCESS_INSTANCE', { isErasure: true });
  const message = { name: 'paid', correlationKey: 'a', timeToLive: 60_000 };
  for (let chunk = 1; chunk <= 12; chunk += 1) {
    const publish = () =>
      cluster.partitions[chunk % 2].send('MESSAGE', 'PUBLISH', NO_KEY, message).record.key;
    addChunk(key, chunk, Array.from({ length: 50 }, publish), 'MESSAGE');
  }
  addChunk(key, 13, instances);
  for (const intent of intents) control(intent, key);

  expect(control('CANCEL', key).record.intent).toBe('CANCELED');
  finish();

  expect(cluster.partitions.map(({ state }) => state.messages.table.size)).toEqual([left, left]);
  expect(outcomes()).toEqual([]);
});
