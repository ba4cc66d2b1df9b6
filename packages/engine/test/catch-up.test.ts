// What a suspended instance has missed takes effect in the order in which it happened (ADR 106).
import { describe, expect, it } from 'vitest';
import { partitionedScene } from './support/partitioned-scene.js';

const HOUR_MS = 3_600_000;

const MODEL = `process gateway
  s1: startEvent
  first: eventBasedGateway
  paid: intermediateCatchEvent onMessage=paid correlationKey="=k"
  waived: intermediateCatchEvent onMessage=waived correlationKey="=j"
  dun: intermediateCatchEvent timeDuration=PT1H
  f1: s1 -> first
  f2: first -> paid
  f3: first -> waived
  f4: first -> dun
process caller
  s2: startEvent
  call: callActivity calls=steps
  note: boundaryEvent attachedTo=call cancelActivity=false onMessage=note correlationKey="=k"
  close: boundaryEvent attachedTo=call onMessage=close correlationKey="=k"
  late: boundaryEvent attachedTo=call timeDuration=PT1H
  f5: s2 -> call
process steps
  s3: startEvent
  a: intermediateCatchEvent onMessage=a correlationKey="=k"
  b: intermediateCatchEvent onMessage=b correlationKey="=j"
  f6: s3 -> a
  f7: a -> b`;

/** @param missed names of messages, and `hour` or `ms` for the time that passes between them */
function resumed(
  partitionCount,
  processId,
  missed: string,
  { instances = 1, includesCalledInstances = true, ...options } = {},
) {
  const scene = partitionedScene(partitionCount, MODEL, options);
  const { cluster, start, send, publish } = scene;
  const keys = Array.from({ length: instances }, () => start(processId));
  const change = (intent) =>
    keys.forEach((key) => send('PROCESS_INSTANCE_SUSPENSION', intent, key, { includesCalledInstances }));
  change('SUSPEND');
  for (const name of missed.split(' ')) {
    const durationMs = { hour: HOUR_MS, ms: 1 }[name];
    if (durationMs === undefined)
      publish(name, { correlationKey: /^(b|waived)$/.test(name) ? 'j' : 'k', timeToLive: 24 * HOUR_MS });
    cluster.advance(durationMs ?? 0);
  }
  change('RESUME');
  // The check of the timers runs before any other partition replies.
  cluster.hold();
  cluster.advance(0);
  return { ...scene, keys, change };
}

describe.each([
  [1, 100],
  [3, 100],
  [3, 3],
])('on %i partitions with %i commands in a batch', (partitionCount, maxCommandsInBatch) => {
  const limits = { maxCommandsInBatch };

  it.each([
    ['gateway', 'paid hour', 'paid'],
    ['gateway', 'hour paid', 'dun'],
    ['gateway', 'paid ms waived hour', 'paid'],
    ['gateway', 'waived ms paid hour', 'waived'],
    ['caller', 'note note note hour note', 'note note note late'],
    ['caller', 'note note close note hour', 'note note close'],
    ['caller', 'a ms note ms b hour', 'a note b'],
    ['caller', 'a hour b', 'a late'],
  ])('%s has missed "%s"', (processId, missed, expected) => {
    expect(resumed(partitionCount, processId, missed, { limits }).caught()).toBe(expected);
  });

  it.each([
    ['a b hour', 'a b'],
    ['a hour b', 'a b late'],
  ])('a called instance has gone on with "%s"', (missed, expected) => {
    const { caught, cluster } = resumed(partitionCount, 'caller', missed, {
      limits,
      includesCalledInstances: false,
    });
    expect(caught()).toBe(expected);
    expect(cluster.partition(1).state.elementInstances.size).toBe(0);
  });

  it('instances with one correlation key share the messages that came in time', () => {
    const { caught } = resumed(partitionCount, 'gateway', 'paid paid ms waived hour paid', {
      limits,
      instances: 4,
    });
    expect(caught().split(' ').sort()).toEqual(['dun', 'paid', 'paid', 'waived']);
  });
});

describe('while another partition has not replied', () => {
  it('a timer that falls due waits', () => {
    const { cluster, caught } = resumed(3, 'gateway', 'paid');
    cluster.advance(HOUR_MS);
    expect(caught()).toBe('paid');
  });

  it.each([0, 1, 2, 3])('the instance can be suspended again after %i deliveries', (deliveries) => {
    const { cluster, change, caught } = resumed(3, 'gateway', 'paid hour');
    for (let left = deliveries; left > 0; left--) cluster.deliverOnce();
    change('SUSPEND');
    expect(caught()).toBe('');
    change('RESUME');
    expect(caught()).toBe('paid');
  });

  it('a cancellation leaves nothing behind', () => {
    const { send, keys, caught } = resumed(3, 'gateway', 'paid hour');
    send('PROCESS_INSTANCE', 'CANCEL', keys[0]);
    expect(caught()).toBe('');
  });

  it('a restart keeps the order', () => {
    const { cluster, caught } = resumed(3, 'gateway', 'paid hour');
    cluster.lose();
    cluster.restart(1);
    cluster.advance(0);
    cluster.repeatUnanswered();
    expect(caught()).toBe('paid');
  });
});
