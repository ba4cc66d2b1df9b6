// From feature level 5 on, the log has a long value once (ADR 244).
import { decodeRecords } from '@grevy/log';
import { JobVariableReader, type AnyRecord } from '@grevy/protocol';
import { expect, it } from 'vitest';
import { TURN_MS, TURN_WHOLE_BYTES } from '../../src/limits.js';
import { newReplay, ORDER, PolledPartition } from './polled-partition.js';

const ORDER_BYTES = Buffer.byteLength(ORDER);

function wholeRecords({ batches }: PolledPartition): AnyRecord[] {
  const reader = new JobVariableReader();
  return batches.flatMap(({ payload }) => decodeRecords(payload).map((record) => reader.fromStored(record)));
}

const activationsIn = (partition: PolledPartition) =>
  wholeRecords(partition)
    .filter(({ valueType, intent }) => valueType === 'JOB_BATCH' && intent === 'ACTIVATED')
    .map(({ value }) => value);

it('stores the variables of an instance once, and once more after a failover', () => {
  const partition = new PolledPartition();
  partition.create('order', ORDER);
  partition.workUntilDone();
  const once = partition.logBytes;
  partition.create('order', ORDER);
  partition.failOver();
  partition.workUntilDone();

  expect(once).toBeLessThan(1.5 * ORDER_BYTES);
  expect((partition.logBytes - 2 * once) / ORDER_BYTES).toBeCloseTo(1, 1);
  expect(activationsIn(partition)).toEqual(partition.activations);
});

it(
  'grows with the items of a loop whose worker fetches all variables, not with their square',
  { tags: 'long' },
  () => {
    const [short, long] = [120, 360].map((count) => {
      const partition = new PolledPartition();
      partition.create('loop', JSON.stringify({ items: Array(count).fill('an item') }));
      partition.workUntilDone();
      return partition;
    });

    expect(long.logBytes / short.logBytes).toBeLessThan(3.1);
    expect(activationsIn(short)).toEqual(short.activations);
  },
);

it('gives a follower the state of the leader', () => {
  const partition = new PolledPartition();
  partition.create('order', ORDER);
  partition.work();
  const [key] = partition.activate().jobKeys;
  const follower = newReplay();

  for (const batch of partition.batches) follower.apply(batch);

  const [followed, led] = [follower.engine.state, partition.core.engine.state];
  expect(followed.jobs.get(key)).toEqual(led.jobs.get(key));
  expect([...followed.variables.entries()]).toEqual([...led.variables.entries()]);
});

it('restores a yielded job, also in the rejection that the next leader writes', () => {
  const partition = new PolledPartition();
  const { processInstanceKey } = partition.create('order', ORDER);
  const { jobKeys, jobs } = partition.activate();
  const before = partition.logBytes;
  partition.core.pause();
  partition.offer('PROCESS_INSTANCE', 'CANCEL', {}, processInstanceKey);
  partition.offer('JOB', 'YIELD', jobs[0], jobKeys[0]);
  partition.turn();
  partition.failOver();
  partition.turn();

  const yields = wholeRecords(partition).filter(({ intent }) => intent === 'YIELD');
  expect(yields.map(({ recordType, value }) => [recordType, value])).toEqual([
    ['COMMAND', jobs[0]],
    ['COMMAND_REJECTION', jobs[0]],
  ]);
  expect(partition.logBytes - before).toBeLessThan(ORDER_BYTES / 4);
});

it('keeps a large command in the batch of its results when turns end early, and keeps the order', () => {
  const partition = new PolledPartition();
  const ids = [1, 2, 3, 4, 5, 6];
  for (const id of ids) {
    const variables = id === 3 ? '{"id":3}' : ORDER.replace('"id":1', `"id":${id}`);
    partition.offer('PROCESS_INSTANCE_CREATION', 'CREATE', { bpmnProcessId: 'order', variables });
  }

  while (partition.core.hasCommands) {
    const times = [0, 1, TURN_MS];
    partition.turn(() => times.shift());
  }

  const created = wholeRecords(partition).filter(
    ({ valueType, value }) => valueType === 'VARIABLE' && value.name === 'id',
  );
  expect(created.map(({ value }) => Number(value.value))).toEqual(ids);
  expect(partition.batches).toHaveLength(1 + ids.length / 2);
  expect(partition.logBytes).toBeLessThan(5.8 * ORDER_BYTES);
});

it('does not let a large command wait until follow-up commands have ended', () => {
  const partition = new PolledPartition();
  const variables = JSON.stringify({ items: Array(400).fill(0) });
  const turnOfOneCommand = () => {
    const times = [0, TURN_MS];
    return partition.turn(() => times.shift());
  };
  partition.offer('PROCESS_INSTANCE_CREATION', 'CREATE', { bpmnProcessId: 'loop', variables });
  turnOfOneCommand();
  expect(partition.core.waitingCommands).toBeGreaterThan(0);

  partition.offer('PROCESS_INSTANCE_CREATION', 'CREATE', { bpmnProcessId: 'order', variables: ORDER });
  turnOfOneCommand();

  expect(partition.core.incomingCommands).toBe(0);
});

it('ends a turn whose records are small only because they refer to large values', () => {
  const partition = new PolledPartition();
  partition.create('order', JSON.stringify({ text: 'x'.repeat(TURN_WHOLE_BYTES / 2) }));
  const { jobKeys, jobs } = partition.activate();
  for (let i = 0; i < 10; i += 1) partition.offer('JOB', 'YIELD', jobs[0], jobKeys[0]);
  partition.core.pause();

  expect(partition.turn().recordCount).toBe(2);
});
