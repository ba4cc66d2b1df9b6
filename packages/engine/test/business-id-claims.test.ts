// Start messages with unique business ids have the same effect on one partition and on three (ADR 106).
import { NO_KEY, partitionOfKey } from '@grevy/protocol';
import { exportedState, importState, sendImport } from '@grevy/test-support/engine/moved-state';
import { TestCluster } from '@grevy/test-support/engine/test-cluster';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { tableTest } from '@grevy/test-support/cases/quick-and-long';
import { partitionedScene } from './support/partitioned-scene.js';

const MODEL = `process order
  start: startEvent onMessage=ordered
  manual: startEvent
  pack: serviceTask type=pack
  f1: start -> pack
  f2: manual -> pack
process other
  begin: startEvent
  pack2: serviceTask type=pack
  f3: begin -> pack2`;

/** Of three partitions, the second owns `a`, the third `b` and `A`, and the first `c` and `B`. */
function orders(partitionCount: number) {
  const scene = partitionedScene(partitionCount, MODEL, { environment: { enforcesUniqueBusinessIds: true } });
  const starts = () => {
    scene.cluster.deliver();
    return scene.events('MESSAGE_START_EVENT_SUBSCRIPTION', 'CORRELATED').map(({ value }) => value);
  };
  return {
    ...scene,
    starts,
    started: () =>
      starts()
        .map(({ correlationKey, businessId }) => correlationKey + businessId)
        .join(' '),
    order: ([correlationKey, businessId]: string, timeToLive = 60_000) =>
      scene.publish('ordered', { correlationKey, businessId, timeToLive }),
    cancel: (index: number) => scene.send('PROCESS_INSTANCE', 'CANCEL', starts()[index].processInstanceKey),
    create(bpmnProcessId = 'order') {
      scene.settle();
      return scene
        .ownerOf('A')
        .send('PROCESS_INSTANCE_CREATION', 'CREATE', NO_KEY, { bpmnProcessId, businessId: 'A' });
    },
    claimCount: () =>
      scene.cluster.partitions.reduce(
        (sum, { state: { businessIdClaims } }) =>
          sum + businessIdClaims.own.size + businessIdClaims.waiting.size,
        0,
      ),
  };
}

describe.each([1, 3])('on %i partitions', (partitionCount) => {
  it.each(['aA bA cA', 'bA cA aA', 'cA aA bA', 'aA aA cA', 'aA aA aB'])(
    '%s start one after the other',
    (messages) => {
      const { order, settle, starts, started, cancel, create, claimCount } = orders(partitionCount);
      for (const message of messages.split(' ')) {
        order(message);
        settle();
      }
      expect(create().rejectionType).toBe('ALREADY_EXISTS');
      for (const index of [0, 1, 2]) {
        expect(starts()).toHaveLength(index + 1);
        cancel(index);
      }
      expect([started(), create().kind, claimCount()]).toEqual([messages, 'accepted', 0]);
    },
  );

  it('a message whose id is taken holds up no other one, and is forgotten when it expires', () => {
    const { cluster, create, order, started, send, claimCount, cancel } = orders(partitionCount);
    const { processInstanceKey } = create().record.value;
    order('aA');
    order('aB', 0);
    cancel(0);
    cluster.advance(60_000);
    expect(claimCount()).toBe(0);
    send('PROCESS_INSTANCE', 'CANCEL', processInstanceKey);
    expect(started()).toBe('aB');
  });

  it('a message that waits for its id stays ahead of a later one that waits for its key', () => {
    const { order, cancel, starts, settle } = orders(partitionCount);
    const keys = ['bA', 'aA', 'aA'].map((message) => order(message).record.key);
    cancel(0);
    settle();
    keys.push(order('aA').record.key);
    [1, 2].forEach(cancel);
    expect(starts().map(({ messageKey }) => messageKey)).toEqual(keys);
  });

  it('a correlation names the new instance, or none if the id is taken', () => {
    const { correlate, starts, ownerOf, settle } = orders(partitionCount);
    const named = ['a', 'c'].map((correlationKey) => {
      correlate('ordered', { correlationKey, businessId: 'A' });
      settle();
      const response = ownerOf(correlationKey).responses.at(-1);
      return response.rejectionType === 'NOT_FOUND' ? NO_KEY : response.record.value.processInstanceKey;
    });
    expect(named).toEqual([starts()[0].processInstanceKey, NO_KEY]);
  });

  it('a migration takes the id to the other process', () => {
    const { order, starts, started, send, events, create, cancel } = orders(partitionCount);
    order('aA');
    order('cA');
    const [{ processInstanceKey }] = starts();
    send('PROCESS_INSTANCE_MIGRATION', 'MIGRATE', processInstanceKey, {
      processInstanceKey,
      targetProcessDefinitionKey: events('PROCESS', 'CREATED')[1].key,
      mappingInstructions: [{ sourceElementId: 'pack', targetElementId: 'pack2' }],
    });
    expect([started(), create('other').kind]).toEqual(['aA cA', 'rejected']);
    cancel(0);
    expect(create('other').kind).toBe('accepted');
  });

  it('a banned instance does not keep its id', () => {
    const { cluster, order, starts, ownerOf, create } = orders(partitionCount);
    order('aA');
    const { engine, records, now } = ownerOf('a');
    records.push(engine.ban(starts()[0].processInstanceKey, records.length + 1, now));
    cluster.repeatUnanswered();
    expect(create().kind).toBe('accepted');
  });
});

it('frees an id whose release was lost when somebody asks for it', () => {
  const { cluster, order, cancel, started } = orders(3);
  order('aA');
  cancel(0);
  cluster.lose();
  order('cA');
  expect(started()).toBe('aA cA');
});

tableTest([1, 6, 8])(
  'starts each message once, and never shares an id or a key, under the delays of seed %i',
  async (seed) => {
    const { cluster, order, starts, cancel, claimCount, settle } = orders(3);
    const numbers = await fc.sample(fc.noBias(fc.nat(999)), { seed, numRuns: 900 });
    const random = () => numbers.pop() / 1000;
    const oneOf = (letters: string) => letters[Math.floor(random() * letters.length)];
    cluster.hold();
    for (let step = 0, canceled = 0; step < 400; step++) {
      if (step < 30) order(oneOf('abcd') + oneOf('ABC'));
      if (random() < 0.6) cluster.deliverOnce();
      const running = starts()
        .slice(canceled)
        .flatMap(({ correlationKey, businessId }) => [correlationKey, businessId]);
      expect(new Set(running).size).toBe(running.length);
      if (running.length > 0 && random() < 0.5) cancel(canceled++);
    }
    settle();
    expect([
      starts().length,
      new Set(starts().map(({ messageKey }) => messageKey)).size,
      claimCount(),
    ]).toEqual([30, 30, 0]);
  },
);

tableTest(['aA cA bA', 'bA aA cA', 'aA aA cA'])(
  'after an import, %s still start one after the other',
  (messages) => {
    const source = orders(3);
    for (const message of messages.split(' ')) {
      source.order(message);
      source.settle();
    }
    const target = new TestCluster(3, {}, undefined, { environment: { enforcesUniqueBusinessIds: true } });
    expect(importState(target, exportedState(source.cluster))).toEqual([]);
    sendImport(target, 1, 'RELEASE');
    const create = () =>
      target
        .partition(3)
        .send('PROCESS_INSTANCE_CREATION', 'CREATE', NO_KEY, { bpmnProcessId: 'order', businessId: 'A' });

    for (let round = 0; round < 3; round++) {
      const running = exportedState(target).hierarchies;
      expect([running.length, create().rejectionType]).toEqual([1, 'ALREADY_EXISTS']);
      target
        .partition(partitionOfKey(running[0].rootKey))
        .send('PROCESS_INSTANCE', 'CANCEL', running[0].rootKey, {});
      target.deliver();
    }

    expect(create().kind).toBe('accepted');
    for (const partition of target.partitions)
      expect(partition.replayed().state.tables.dump()).toEqual(partition.state.tables.dump());
  },
);
