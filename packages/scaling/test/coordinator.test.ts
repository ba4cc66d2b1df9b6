/** The coordinator with brokers that follow every version at once. The simulator has it with real ones, and with crashes. */
import { LATEST_FEATURE_LEVEL } from '@grevy/protocol';
import { drive, VirtualRuntime } from '@grevy/runtime';
import { describe, expect, it } from 'vitest';
import { Coordinator } from '../src/changes.js';
import {
  DONE,
  initialConfiguration,
  KnownConfiguration,
  partitionsToOpen,
  refusal,
  waitingFor,
} from '../src/index.js';
import { CONFIGURATION_ELECTION_MS } from '../src/limits.js';

const REPLACE_BROKER_2 = { brokers: { ids: [0, 1, 3] } };

/** @param externalServers of an external NATS */
function setUp(externalServers) {
  const runtime = new VirtualRuntime();
  const known = new KnownConfiguration(
    initialConfiguration('test', { clusterSize: 3, partitionsCount: 1, replicationFactor: 3 }),
  );
  const store = Object.assign(known, {
    read: async () => (cluster.isElecting ? Promise.reject(new Error('timeout')) : known.current),
    write: async (next) => next.version === known.current.version + 1 && (known.update(next), true),
  });
  const cluster = {
    up: [0, 1, 2, 3],
    isLeader: true,
    isStuck: false,
    isElecting: false,
    conflict: undefined,
    placed: [],
    warnings: [],
  };
  const done = async () => DONE;
  const unlessStuck = () => (cluster.isStuck ? waitingFor('something slow') : DONE);
  const observe = () =>
    cluster.up.map((brokerId) => ({
      brokerId,
      version: '8.9.0',
      featureLevel: LATEST_FEATURE_LEVEL,
      configurationVersion: known.current.version,
      replicas: partitionsToOpen(known.current, brokerId).map((partitionId) => ({
        partitionId,
        role: brokerId === 0 ? 'leader' : 'follower',
        isCaughtUp: true,
      })),
    }));
  const place = async ({ placement: { brokerIds } }) => {
    cluster.placed.push(brokerIds.join());
    return brokerIds.length > externalServers ? waitingFor('more servers') : unlessStuck();
  };
  const coordinator = new Coordinator({
    store,
    actions: {
      observe,
      voters: { add: done, remove: done },
      streams: { place, isExternal: externalServers !== undefined },
      partitions: { announce: done, bootstrap: done, redistribute: async () => unlessStuck() },
      rebalance: () => undefined,
    },
    isSingleBroker: false,
    isLeader: () => cluster.isLeader,
    findConflict: async () => cluster.conflict,
    runtime,
    logger: { info: () => undefined, warn: (_fields, message) => cluster.warnings.push(message) },
  });
  const pass = (durationMs) => drive(runtime, new Promise((resolve) => runtime.after(durationMs, resolve)));
  const holders = () =>
    known.current.partitions.map(({ replicas }) => replicas.map((each) => each.brokerId).sort());
  /** Runs a change up to its first move of streams, or to the copy of definitions. */
  const startStuck = async (request) => {
    cluster.isStuck = true;
    await coordinator.change(request, false);
    await pass(25_000);
  };
  return { coordinator, cluster, pass, holders, startStuck };
}

describe('the coordinator', () => {
  it('shows and logs what a step is waiting for', async () => {
    const { coordinator, cluster, startStuck } = setUp();

    await startStuck(REPLACE_BROKER_2);

    expect(coordinator.status().pendingChange).toMatchObject({ id: 1, waitingFor: 'something slow' });
    expect(cluster.warnings).toEqual(
      [10, 20].map(
        (seconds) =>
          `Step 2 of 4 of change 1 (Copy partition 1 to broker 3, in place of broker 2) has been waiting for ${seconds} s for something slow`,
      ),
    );
  });

  it.each([
    ['finishes the move to a broker that has caught up', [0, 1, 2, 3], [0, 1, 3]],
    ['takes back the move to a broker that is down', [0, 1, 2], [0, 1, 2]],
  ])('%s when the change is cancelled', async (_title, up, expected) => {
    const { coordinator, cluster, pass, holders, startStuck } = setUp();
    await startStuck(REPLACE_BROKER_2);
    Object.assign(cluster, { up, isStuck: false });

    const { lastChange, pendingChange } = await coordinator.cancel(1);
    await pass(1000);

    expect([lastChange.status, pendingChange]).toEqual(['CANCELLED', undefined]);
    expect(holders()).toEqual([expected]);
    expect(cluster.placed.at(-1)).toBe(expected.join());
  });

  it('names the broker that a step waits for, and says what to do', async () => {
    const { coordinator, cluster, pass, startStuck } = setUp();
    await startStuck(REPLACE_BROKER_2);

    cluster.up = [0, 1, 2];
    await pass(1000);

    expect(coordinator.status().pendingChange.waitingFor).toMatch(/^broker 3 to come back\. Start .* force$/);
  });

  it('shows what a cancelled change waits for until its move is taken back', async () => {
    const { coordinator, cluster, pass, startStuck } = setUp();
    await startStuck(REPLACE_BROKER_2);
    cluster.up = [0, 1, 2];

    await coordinator.cancel(1);
    await pass(1000);
    expect(coordinator.status().lastChange.waitingFor).toMatch(/^something slow\. That may need broker 3 /);

    cluster.isStuck = false;
    await pass(1000);
    expect(coordinator.status().lastChange.waitingFor).toBeUndefined();
  });

  it('goes back from a replication factor for which an external NATS has too few servers', async () => {
    const { coordinator, pass, holders } = setUp(3);
    await coordinator.change({ brokers: { count: 4 }, replicationFactor: 4 }, false);
    await pass(1000);
    await coordinator.cancel(1);

    await coordinator.change({ replicationFactor: 3 }, false);
    await pass(1000);

    expect(coordinator.status().lastChange).toMatchObject({
      id: 2,
      status: 'COMPLETED',
      waitingFor: undefined,
    });
    expect(holders()).toEqual([[0, 1, 2]]);
  });

  it('completes added partitions although a forced removal replaces their change', async () => {
    const { coordinator, cluster, pass, holders, startStuck } = setUp();
    await startStuck({ partitionCount: 2 });
    expect((await coordinator.cancel(1)).message).toContain('cannot be undone');
    Object.assign(cluster, { up: [0, 1], isStuck: false });

    await coordinator.change({ brokers: { ids: [0, 1] }, isForced: true }, false);
    await pass(1000);

    expect(holders().join(' ')).toBe('0,1 0,1');
    expect(coordinator.status()).toMatchObject({
      lastChange: { id: 2, status: 'COMPLETED' },
      routing: { requestHandling: { partitionCount: 2 } },
    });
  });

  it('acts only while it leads, and keeps checking the streams that have moved', async () => {
    const { coordinator, cluster, pass, startStuck } = setUp();
    await startStuck(REPLACE_BROKER_2);
    Object.assign(cluster, { isLeader: false, isStuck: false, placed: [] });
    await pass(1000);
    expect(cluster.placed).toEqual([]);

    cluster.isLeader = true;
    await pass(25_000);

    expect(coordinator.status().lastChange.status).toBe('COMPLETED');
    expect(cluster.placed).toEqual(['0,1,3', '0,1,3', '0,1,3']);
  });

  it('takes a request that arrives while the stream of the configuration elects a leader', async () => {
    const { coordinator, cluster, pass } = setUp();
    cluster.isElecting = true;

    const response = coordinator.change(REPLACE_BROKER_2, false);
    await pass(9000);
    cluster.isElecting = false;
    await pass(1000);

    expect(await response).toMatchObject({ changeId: 1 });
    expect(coordinator.status().lastChange).toMatchObject({ id: 1, status: 'COMPLETED' });
  });

  it.each([
    ['the configuration stays unreadable', {}, CONFIGURATION_ELECTION_MS + 1000, 'cannot be read'],
    ['the majority is lost meanwhile', { up: [0] }, 1000, 'majority'],
    ['the coordinator loses its partition meanwhile', { isLeader: false }, 1000, 'has no leader'],
  ])('rejects such a request if %s', async (_title, change, durationMs, reason) => {
    const { coordinator, cluster, pass } = setUp();
    cluster.isElecting = true;

    const response = coordinator.change(REPLACE_BROKER_2, false);
    await pass(1000);
    Object.assign(cluster, change);
    await pass(durationMs);

    expect((await response).message).toContain(reason);
    expect(coordinator.status().pendingChange).toBeUndefined();
  });

  it('lets purges, backups and changes exclude each other', async () => {
    const { coordinator, cluster, startStuck } = setUp();
    const during = [];

    await coordinator.purge(async () => void during.push(await coordinator.change({}, false)));
    cluster.conflict = refusal('conflict', 'A backup is in progress.');
    during.push(await coordinator.change({}, false));
    cluster.conflict = undefined;
    await startStuck(REPLACE_BROKER_2);
    during.push(await coordinator.purge(() => expect.unreachable()));

    expect(during.map(({ message }) => message.split('.')[0])).toEqual([
      'A purge is still running',
      'A backup is in progress',
      'Change 2 is still in progress',
    ]);
  });
});
