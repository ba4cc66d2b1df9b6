// A broker of a cluster opens, closes and deletes its replicas as the configuration says. The replicas are mocks.
import { existsSync } from 'node:fs';
import { mkdir, mkdtemp, readdir, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ConfigurationFile, type Broker } from '@grevy/broker';
import { initialConfiguration, type ClusterConfiguration } from '@grevy/scaling';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { loggerTo, startBroker } from '@grevy/test-support/broker/running-broker';

const WAIT = { timeout: 30_000, interval: 5 };
/** Broker 0 has partition 1, and broker 1 has partition 2. */
const FIRST = initialConfiguration('ours', { clusterSize: 2, partitionsCount: 2, replicationFactor: 1 });

let dataDirectory: string;
let broker: Broker;
let source: ConfigurationFile;
let events: string[];
let openReplica: (cancelled: AbortSignal) => Promise<void>;

beforeEach(async () => {
  dataDirectory = await mkdtemp(join(tmpdir(), 'grevy-moved-'));
  openReplica = () => Promise.resolve();
});
afterEach(async () => {
  await broker.close();
  await rm(dataDirectory, { recursive: true });
});

async function start(configuration: ClusterConfiguration, nodeId = 0): Promise<void> {
  events = [];
  source = await ConfigurationFile.open(undefined, configuration);
  const note = (event: string) => async (partitionId: number) => {
    events.push(`${event} ${partitionId}`);
    return [];
  };
  broker = await startBroker({
    dataDirectory,
    logger: loggerTo(events),
    startCompanion: async () => ({
      beforeOpen: note('before open'),
      afterOpen: () => undefined,
      beforeClose: note('before close'),
      afterClose: note('after close'),
      delete: note('delete'),
    }),
    cluster: {
      nodeId,
      configuration: source,
      links: {},
      joined: () => undefined,
      close: () => Promise.resolve(),
      async openPartition({ partitionId }, { cancelled }) {
        await openReplica(cancelled);
        const status = { health: 'HEALTHY', exporting: { phase: 'EXPORTING' } };
        return { partitionId, status, close: () => note('close')(partitionId) };
      },
    },
  });
}

/** Broker 0 has a replica of the partition in this state, or none. */
function withReplica(base: ClusterConfiguration, partitionId: number, state?: string): ClusterConfiguration {
  const replicas = [{ brokerId: state === undefined ? 1 : 0, state: state ?? 'ACTIVE', priority: 1 }];
  const partitions = base.partitions.map((each) => (each.id === partitionId ? { ...each, replicas } : each));
  return { ...base, version: base.version + 1, partitions };
}

const change = (partitionId: number, state?: string) =>
  source.write(withReplica(source.current, partitionId, state));
const rootOf = (partitionId: number) => join(dataDirectory, 'partitions', String(partitionId));
const until = (event: string) => vi.waitFor(() => expect(events.join()).toContain(event), WAIT);

test('given a leaving replica, then it is closed, and deleted only when it is no longer listed', async () => {
  await start(FIRST);

  await change(1, 'LEAVING');
  await until('has left');
  expect(events.slice(0, 4)).toEqual(['before open 1', 'before close 1', 'close 1', 'after close 1']);
  expect([broker.partitions, broker.isReady, existsSync(rootOf(1))]).toEqual([[], true, true]);

  await change(1);
  await until('has been deleted');
  expect(events).toContain('delete 1');
  expect(existsSync(rootOf(1))).toBe(false);
});

test('given a replica that was dropped while the broker was down, then the start deletes all but its refused records', async () => {
  await start(FIRST);
  await broker.close();
  await mkdir(join(rootOf(1), 'refused-records'));

  await start(withReplica(FIRST, 1));

  await until('has been deleted');
  expect(await readdir(rootOf(1))).toEqual(['refused-records']);
});

test.each([
  ['another cluster', { ...withReplica(FIRST, 1), clusterId: 'theirs' }, 0],
  ['another node id', { ...FIRST, version: 2 }, 1],
  ['other settings', { ...withReplica(FIRST, 1), version: 1 }, 0],
])('given %s, then the data of a replica is kept', async (_, configuration, nodeId) => {
  await start(FIRST);
  await broker.close();

  await start(configuration, nodeId);

  await until('It is kept');
  expect(existsSync(join(rootOf(1), 'state'))).toBe(true);
});

test('given a joining replica that waits, then the broker starts and is ready, and gives it up when it is dropped', async () => {
  let isWaiting = false;
  openReplica = async (cancelled) => {
    if (cancelled === undefined) return;
    isWaiting = true;
    await new Promise((_, reject) => cancelled.addEventListener('abort', reject));
  };
  await start(withReplica(FIRST, 2, 'JOINING'));
  await vi.waitFor(() => expect(isWaiting).toBe(true), WAIT);
  expect(broker.isReady).toBe(true);

  await change(2);

  await until('has been deleted');
  expect(events.filter((event) => /^(after close|error)/.test(event))).toEqual(['after close 2']);
});
