/** Brokers join and leave a real JetStream as the stored configuration says. The test takes the part of the coordinator. */
import { existsSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { raftIdOf } from '../../packages/cluster/src/admission/meta-voters.js';
import { joinCluster } from '../../packages/cluster/src/join-cluster.js';
import { openCluster } from '../../packages/cluster/src/open-cluster.js';
import { freePort } from '@grevy/test-support/network/free-port';
import { appendAt, leadEmptyLog } from '@grevy/test-support/nats/log-writing';
import { NATS_SERVER } from '@grevy/test-support/nats/nats-program';
import { TestCluster } from '@grevy/test-support/nats/test-cluster';
import { metaGroupAt, serverOf, votersOf } from './voters.js';

const FOUNDERS = ['broker-0', 'broker-1', 'broker-2'];
const PATIENTLY = { timeout: 60_000, interval: 200 };

describe.skipIf(NATS_SERVER === undefined)('a cluster that was founded by three', () => {
  let cluster: TestCluster;
  const directoryOf = (nodeId) => cluster.settings(nodeId).directory;
  const voters = () => votersOf(directoryOf(0));
  const store = () => cluster.brokers[0].configuration;

  async function start(nodeId, change = {}) {
    const internalApi = { host: '127.0.0.1', port: await freePort() };
    const settings = { ...cluster.settings(nodeId), ...(nodeId > 2 && { internalApi }), ...change };
    cluster.brokers[nodeId] = await openCluster(settings, { runtime: SYSTEM_RUNTIME });
    await cluster.brokers[nodeId].admitted;
  }

  async function stop(nodeId) {
    await cluster.brokers[nodeId].close();
    cluster.brokers[nodeId] = undefined;
  }

  /** Stores the next version, and waits until the servers of all running brokers have followed it. */
  async function change(edit) {
    const { version } = store().current;
    const next = { ...store().current, ...edit(store().current), version: version + 1 };
    const write = async () => (await store().write(next)) || store().current.version > version;
    await expect.poll(write, PATIENTLY).toBe(true);
    const haveFollowed = () =>
      cluster.brokers.filter(Boolean).map((broker) => {
        broker.configuration.heardOf(next.version);
        return broker.appliedVersion() === next.version;
      });
    await expect.poll(haveFollowed, PATIENTLY).not.toContain(false);
  }

  const setBroker = (broker) =>
    change(({ brokers }) => ({ brokers: [...brokers.filter(({ id }) => id !== broker.id), broker] }));

  async function add(id) {
    const broker = { id, serverName: `broker-${id}-${store().current.version}` };
    await setBroker({ ...broker, state: 'JOINING' });
    await expect.poll(() => cluster.brokers[0].voters.add(broker), PATIENTLY).toEqual({ isDone: true });
    await setBroker({ ...broker, state: 'ACTIVE' });
    return broker.serverName;
  }

  async function remove(id) {
    const broker = store().current.brokers.find((each) => each.id === id);
    await setBroker({ ...broker, state: 'LEAVING' });
    await expect.poll(() => cluster.brokers[0].voters.remove(broker), PATIENTLY).toEqual({ isDone: true });
    await change(({ brokers }) => ({ brokers: brokers.filter((each) => each.id !== id) }));
  }

  beforeAll(async () => {
    cluster = await TestCluster.create(3);
    await cluster.startAll();
    const log = await cluster.brokers[0].log(1);
    await appendAt(await leadEmptyLog(log), 1);
    await log.close();
  });
  afterAll(() => cluster.destroy());

  test('lets new brokers that start together wait without JetStream, whatever size they are configured with', async () => {
    await Promise.all([start(3), start(4, { clusterSize: 5 })]);

    for (const nodeId of [3, 4]) {
      expect(existsSync(join(directoryOf(nodeId), 'jetstream'))).toBe(false);
      expect(cluster.brokers[nodeId].configuration.current).toEqual(store().current);
    }
    expect(await voters()).toEqual(FOUNDERS);
  });

  test('stores only one of two versions with the same number', async () => {
    // The brokers store the first version by themselves.
    await expect.poll(() => store().refresh(), PATIENTLY).toBe(1);
    const next = { ...store().current, version: 2 };

    // On a busy machine a write may time out, which says nothing about its outcome.
    const write = (nodeId) => cluster.brokers[nodeId].configuration.write(next).catch(() => undefined);
    const writeBoth = async () => {
      await Promise.all([write(0), write(1)]);
      return store().refresh();
    };
    await expect.poll(writeBoth, PATIENTLY).toBeGreaterThan(1);

    await expect.poll(() => write(2), PATIENTLY).toBe(false);
    await expect.poll(() => store().refresh(), PATIENTLY).toBe(2);
    expect(store().current.version).toBe(2);
  });

  test('makes them voters one by one, under the Raft ids that follow from their names', async () => {
    const names = [await add(3), await add(4)];

    expect(await voters()).toEqual([...FOUNDERS, ...names]);
    const others = (await metaGroupAt(directoryOf(0))).voters.slice(1);
    expect(others.map(({ peer }) => peer)).toEqual(others.map(({ name }) => raftIdOf(name)));
  });

  test('gives a server new tags without restarting it', async () => {
    const { id } = await serverOf(directoryOf(3));

    await change(({ partitions: [first] }) => ({
      partitions: [{ ...first, previousPlacement: { tag: 'partition:1:0', brokerIds: [3] } }],
    }));

    expect(await serverOf(directoryOf(3))).toEqual({ id, tags: ['partition:1:0'] });
  });

  test('takes a member back with a new disk and other settings', async () => {
    const before = await voters();
    await stop(3);
    await rm(directoryOf(3), { recursive: true });

    await start(3, { clusterSize: 6, partitionsCount: 2 });
    await cluster.brokers[3].refuseOtherSettings();

    await expect.poll(() => cluster.brokers[3].hasCaughtUp(), PATIENTLY).toBe(true);
    expect(await votersOf(directoryOf(3))).toEqual(before);
  });

  test('lets a broker become ready that never opens the replica which was to join it', async () => {
    const { partitions } = store().current;
    const replicas = [...partitions[0].replicas, { brokerId: 3, state: 'JOINING', priority: 1 }];
    await change(() => ({ partitions: [{ ...partitions[0], replicas }] }));
    await stop(3);
    const settings = { ...cluster.settings(3), internalApi: { host: '127.0.0.1', port: await freePort() } };
    const logger = { info: () => undefined, warn: () => undefined };

    const joined = await joinCluster(settings, { logger, runtime: SYSTEM_RUNTIME });
    try {
      await expect.poll(() => joined.hasCaughtUp(), PATIENTLY).toBe(true);
    } finally {
      await joined.close();
    }

    await start(3);
    await change(() => ({ partitions }));
  });

  test('removes a running broker and a dead one, and adds the dead one again when it comes back', async () => {
    await remove(4);
    await stop(3);
    await remove(3);
    await expect.poll(voters, PATIENTLY).toEqual(FOUNDERS);

    await start(3);
    await change(() => ({}));
    // What it had begun to open with its old configuration must not wait for ever.
    const log = await cluster.brokers[3].log(1, 'existing');
    expect((await log.find(2).finally(() => log.close())).position).toBe(1);
    expect(await voters()).toEqual(FOUNDERS);
    const name = await add(3);

    expect(await voters()).toEqual([...FOUNDERS, name]);
  });
});
