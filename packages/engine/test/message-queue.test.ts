// Messages in quick succession have the same effect wherever their receivers are (ADR 106).
import { describe, expect, it } from 'vitest';
import { partitionedScene } from './support/partitioned-scene.js';

const NOTES = `process p
  start: startEvent
  work: serviceTask type=work
  note: boundaryEvent attachedTo=work cancelActivity=false onMessage=note correlationKey="=k"
  close: boundaryEvent attachedTo=work onMessage=close correlationKey="=k"
  f1: start -> work
process loop
  begin: startEvent
  a: intermediateCatchEvent onMessage=a correlationKey="=k"
  b: intermediateCatchEvent onMessage=b correlationKey="=k"
  f2: begin -> a
  f3: a -> b
  f4: b -> a`;

describe.each([1, 3])('on %i partitions', (partitionCount) => {
  it.each([
    ['p', 'note note note close note', [0], 'note note note close'],
    ['p', 'note note note close note', [60_000], 'note note note close'],
    ['p', 'note note close note', [0, 60_000], 'note note close'],
    ['p', 'note note note', [1], 'note note note'],
    ['loop', 'a b b a a b', [0], 'a b a b'],
  ])('%s takes "%s" in order, with the times to live %j', (processId, names, timesToLive, expected) => {
    const { cluster, start, publish, caught } = partitionedScene(partitionCount, NOTES);
    start(processId);
    names
      .split(' ')
      .forEach((name, index) => publish(name, { timeToLive: timesToLive[index % timesToLive.length] }));
    cluster.advance(10);
    expect(caught()).toBe(expected);
  });

  it('the first of two instances gets every message, as each correlation reports', () => {
    const { start, correlate, settle, ownerOf } = partitionedScene(partitionCount, NOTES);
    const [first] = [start(), start()];
    for (const name of ['note', 'note', 'note']) correlate(name);
    settle();
    expect(
      ownerOf('k')
        .responses.slice(-3)
        .map(({ record }) => record.value.processInstanceKey),
    ).toEqual([first, first, first]);
  });

  it('the next instance gets the message if the first one has just been canceled', () => {
    const { start, send, publish, caught } = partitionedScene(partitionCount, NOTES);
    const [first] = [start(), start()];
    send('PROCESS_INSTANCE', 'CANCEL', first);
    publish('close');
    expect(caught()).toBe('close');
  });

  it.each([
    ['loop', 'a b'],
    ['p', 'a'],
  ])('a sender who may update only %s leaves the loop at "%s"', (resourceId, expected) => {
    const { start, publish, correlate, caught, ownerOf } = partitionedScene(partitionCount, NOTES);
    start('loop');
    publish('a');
    ownerOf('k').sender = {
      kind: 'user',
      name: 'ann',
      permissions: {
        kind: 'granted',
        groups: [],
        grants: {
          PROCESS_DEFINITION: { UPDATE_PROCESS_INSTANCE: { resourceIds: [resourceId], properties: [] } },
        },
      },
    };
    correlate('b');
    ownerOf('k').sender = undefined;
    expect(caught()).toBe(expected);
  });
});

it('queues nothing for instances that wait for one message each', () => {
  const { start, publish, caught, events } = partitionedScene(3, NOTES);
  [start(), start(), start()].forEach(() => publish('close'));
  expect(caught()).toBe('close close close');
  expect(events('MESSAGE_QUEUE', 'ENQUEUED')).toEqual([]);
});

it('passes the messages of a banned instance on to the next one', () => {
  const { cluster, start, publish, caught } = partitionedScene(3, NOTES);
  const [banned] = [start(), start()];
  const { engine, records, now } = cluster.partition(1);
  records.push(engine.ban(banned, records.length + 1, now));
  for (const name of ['note', 'note', 'note']) publish(name);
  expect(caught()).toBe('note note note');
});

it('goes on after a restart in which its commands were lost', () => {
  const { cluster, start, publish, caught } = partitionedScene(3, NOTES);
  start();
  for (const name of ['note', 'note', 'close']) publish(name);
  cluster.lose();
  cluster.restart(3);
  cluster.repeatUnanswered();
  expect(caught()).toBe('note note close');
});

it('rejects a message that would be too large for its delivery', () => {
  const { start, publish } = partitionedScene(3, NOTES, { limits: { maxBatchBytes: 100_000 } });
  start();
  publish('note');
  expect(publish('note', { variables: JSON.stringify({ text: 'x'.repeat(40_000) }) }).kind).toBe('rejected');
});

it.each([1, 3])('accepts the largest buffered message behind another one on %i partitions', (count) => {
  const { start, publish, caught } = partitionedScene(count, NOTES, { limits: { maxBatchBytes: 100_000 } });
  const variables = JSON.stringify({ text: 'x'.repeat(95_000) });
  start();
  publish('close');
  publish('close', { variables, timeToLive: 1000 });
  start();
  expect(caught()).toBe('close close');
});
