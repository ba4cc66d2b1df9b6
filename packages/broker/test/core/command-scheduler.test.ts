// The work of a large chain stands in front of nobody, and a replay knows what is left of it (ADR 266).
import { NO_KEY } from '@grevy/protocol';
import { RUNAWAY_MODELS } from '@grevy/test-support/models/model-language';
import { expect, it } from 'vitest';
import { Replay } from '../../src/core/replay.js';
import { SteppedPartitions } from './stepped-partitions.js';

const limits = { maxLoopSteps: Infinity, largeChainSteps: 200 };
const OTHERS = `
  process small
    only: startEvent
  process large
    begin: startEvent
    items: task loop.inputCollection="=for i in 1..count return i"
    g1: begin -> items`;

function growing(name = 'a recursion') {
  const partitions = new SteppedPartitions(RUNAWAY_MODELS[name] + OTHERS, { limits });
  const key = partitions.create('runaway', { n: 0, parts: [1, 2] }).processInstanceKey;
  const [core] = partitions.cores;
  partitions.runUntil(() => core.waitingCommands > 1_000);
  return { partitions, core, key };
}

it.each(['a recursion', 'a loop that multiplies its tokens', 'starts by signals that multiply'])(
  'answers a request and completes a large instance beside %s',
  { tags: 'long' },
  (name) => {
    const { partitions } = growing(name);
    expect(partitions.create('small').turns).toBeLessThan(20);
    partitions.create('large', { count: 150 });
    const isCompleted = () => partitions.cores[0].engine.state.elementInstances.get(key) === undefined;
    const key = partitions.records.findLast(({ value }) => value.bpmnProcessId === 'large').value
      .processInstanceKey;
    partitions.runUntil(isCompleted);
    expect(partitions.count('ELEMENT_COMPLETED', 'large')).toBe(1);
  },
);

it.each(['a loop that multiplies its tokens', 'starts by signals that multiply'])(
  'lets the first request after the start of %s overtake it',
  (name) => {
    const partitions = new SteppedPartitions(RUNAWAY_MODELS[name] + OTHERS, { limits: {} });
    partitions.batchMs = 20;
    partitions.create('runaway', { n: 0 });

    partitions.create('small');

    expect(partitions.records.filter(({ intent }) => intent === 'ELEMENT_ACTIVATING').length).toBeLessThan(
      300,
    );
  },
);

it.each([false, true])(
  'a cancellation stops a growing tree at once (skips listeners: %s)',
  { tags: 'long' },
  (skipsListeners) => {
    const { partitions, key } = growing();
    partitions.send('PROCESS_INSTANCE', 'CANCEL', key, { skipsListeners });
    const calls = partitions.count('ELEMENT_ACTIVATING', 'each');
    partitions.rest();

    expect(partitions.count('ELEMENT_ACTIVATING', 'each')).toBe(calls);
    expect(partitions.rows((state) => state.elementInstances)).toEqual([]);
    expect(partitions.rows((state) => state.variables)).toEqual([]);
  },
);

it('cancels a tree below the disk threshold, and accepts no other work', { tags: 'long' }, () => {
  const { partitions, core, key } = growing();
  core.diskSpace(false);
  partitions.batchMs = 20;
  expect(core.dueInMs(partitions.at)).toBeUndefined();
  expect(() => partitions.create('small')).toThrow('out of disk space');

  partitions.send('PROCESS_INSTANCE', 'CANCEL', key);
  partitions.rest();

  expect(partitions.rows((state) => state.elementInstances)).toEqual([]);
});

it(
  'ends a batch after each costly expression, and lets a request pass between them',
  { tags: 'long' },
  () => {
    const costly = `process costly
    start: startEvent
    sum: scriptTask script="=count(for i in 1..150000 return i)" result=n loop.inputCollection="=for i in 1..50 return i"
    f1: start -> sum`;
    const partitions = new SteppedPartitions(costly + OTHERS);
    partitions.create('costly');
    partitions.create('small');
    expect(partitions.count('ELEMENT_ACTIVATED', 'sum')).toBeLessThan(5);
  },
);

it('closes without waiting for a loop', { tags: 'long' }, () => {
  const { partitions, core } = growing();
  core.close();
  expect(partitions.runUntil(() => !core.hasCommands)).toBeLessThan(3);
});

it('rests after a slow batch, and answers requests meanwhile', { tags: 'long' }, () => {
  const { partitions, core } = growing();
  partitions.batchMs = 200;
  partitions.runUntil(() => !core.hasCommands);
  const { at } = partitions;

  expect(core.dueInMs(at)).toBeGreaterThan(0);
  expect(partitions.create('small').turns).toBe(1);
  const { lastPosition } = core;
  partitions.runUntil(() => core.lastPosition > lastPosition);
  expect(partitions.at.monotonicMs - at.monotonicMs).toBe(300);
});

it('a second signal finds all the instances that the first has moved', { tags: 'long' }, () => {
  const model = `process p
    start: startEvent
    first: intermediateCatchEvent signal=first
    second: intermediateCatchEvent signal=second
    f1: start -> first
    f2: first -> second`;
  const partitions = new SteppedPartitions(model, { limits });
  for (let created = 0; created < 300; created += 1) partitions.create('p');
  for (const signalName of ['first', 'second'])
    partitions.send('SIGNAL', 'BROADCAST', NO_KEY, { signalName });
  partitions.rest();
  expect(partitions.count('ELEMENT_COMPLETED', 'p')).toBe(300);
});

it.each(['a follower', 'a restart from a checkpoint'])(
  '%s processes each overtaken command once',
  { tags: 'long' },
  (successor) => {
    const partitions = new SteppedPartitions(OTHERS, { limits });
    for (const count of [700, 500]) partitions.create('large', { count });
    let takeovers = 0;
    for (; partitions.cores[0].waitingCommands > 0; takeovers += 1) {
      for (let turns = 0; turns < 40; turns += 1) partitions.turn();
      partitions.create('small');
      const { engine, lastPosition: position, lastProcessedPosition, waitingCommands } = partitions.cores[0];
      const replay =
        successor === 'a follower'
          ? new Replay(partitions.newEngine())
          : new Replay(engine, { position, lastProcessedPosition });
      const kept = partitions.log.filter(
        (each) => each.firstPosition + each.recordCount - 1 > replay.lastProcessedPosition,
      );
      for (const batch of kept) replay.apply(batch);
      expect(replay.lastProcessedPosition).toBe(lastProcessedPosition);
      partitions.cores[0] = partitions.lead(replay);
      expect(partitions.cores[0].waitingCommands).toBe(waitingCommands);
    }

    expect(takeovers).toBeGreaterThan(5);
    expect(partitions.count('ELEMENT_ACTIVATING', 'items')).toBe(1_202);
    expect(partitions.count('ELEMENT_COMPLETED', 'large')).toBe(2);
    expect(partitions.records.filter(({ recordType }) => recordType === 'COMMAND_REJECTION')).toEqual([]);
  },
);

it('runs a long loop at the pace of a slow history, and still completes it', { tags: 'long' }, () => {
  const RECORDS_PER_MS = 3;
  let historyPosition = () => 0;
  const model = OTHERS.replace('items: task', 'items: task loop.sequential=true');
  const partitions = new SteppedPartitions(model, {
    limits,
    settings: { flowControl: undefined, historyPosition: () => historyPosition() },
  });
  historyPosition = () =>
    Math.min(partitions.at.monotonicMs * RECORDS_PER_MS, partitions.cores[0].lastPosition);
  partitions.batchMs = 30;
  partitions.create('large', { count: 9_000 });
  const [core] = partitions.cores;
  partitions.runUntil(() => core.waitingCommands === 0);

  expect(partitions.count('ELEMENT_COMPLETED', 'large')).toBe(1);
  expect((core.lastPosition - historyPosition()) / RECORDS_PER_MS).toBeLessThan(3_000);
});
