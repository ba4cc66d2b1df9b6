/** What of a shared log may go: a unit test of the rule, and of the order in which things become durable. */
import { Transfers } from '@grevy/broker';
import { LOG_START, type LogCursor, type PartitionLog } from '@grevy/log';
import { KEPT_LOG_MS } from '../src/limits.js';
import { drive, sleep, SYSTEM_RUNTIME, VirtualRuntime } from '@grevy/runtime';
import { MemoryCheckpoints } from '@grevy/store';
import { beforeEach, describe, expect, test, vi } from 'vitest';
import { SnapshotPeers } from '../src/replicas/snapshot-peers.js';
import { CompactionBound } from '../src/replicas/compaction-bound.js';
import { isSnapshotDue, LogCompaction } from '../src/replicas/log-compaction.js';
import { ReplicaCompactionBounds } from '../src/replicas/replica-compaction-bounds.js';
import type { NodeHeartbeat } from '../src/roles/node-heartbeat.js';
import type { SnapshotStore, StoredSnapshot } from '../src/snapshots/snapshot-store.js';

const MEGABYTE = 1024 * 1024;

describe('what the other replicas need', () => {
  test('given replicas that were never heard, then they need everything', () => {
    const needs = new ReplicaCompactionBounds([1, 2], 0, 1000);
    needs.heard(1, 50, 10);
    expect(needs.lowestPosition(20)).toBe(0);
  });

  test('given all were heard, then the one that is behind counts, whatever a stranger says', () => {
    const needs = new ReplicaCompactionBounds([1, 2], 0, 1000);
    needs.heard(1, 50, 10);
    needs.heard(2, 40, 10);
    needs.heard(7, 3, 10);
    expect(needs.lowestPosition(20)).toBe(40);
  });

  test('given a change of the replicas, then a new one needs everything and a removed one nothing', () => {
    const needs = new ReplicaCompactionBounds([1, 2], 0, 1000);
    needs.heard(1, 50, 10);
    needs.heard(2, 40, 10);
    needs.setReplicas([1, 2, 3], 20);
    expect(needs.lowestPosition(20)).toBe(0);
    needs.heard(3, 60, 30);
    needs.setReplicas([1, 3], 40);
    expect(needs.lowestPosition(40)).toBe(50);
  });

  test('given one that does not say what it needs, then nothing may go', () => {
    const needs = new ReplicaCompactionBounds([1], 0, 1000);
    needs.heard(1, undefined, 10);
    expect(needs.lowestPosition(20)).toBe(0);
  });

  test('given one that has been silent, then it counts until it was away for too long, and again when it is back', () => {
    const needs = new ReplicaCompactionBounds([1, 2], 0, 1000);
    needs.heard(1, 50, 900);
    expect(needs.lowestPosition(999)).toBe(0);
    expect(needs.lowestPosition(1000)).toBe(50);
    needs.heard(2, 0, 1100);
    expect(needs.lowestPosition(1200)).toBe(0);
  });
});

describe('what a leader may compact', () => {
  /** Of broker 0, whose exporters have had all up to 59, and those of this machine up to 69. */
  function bound(statePosition = 90): {
    readonly bound: CompactionBound;
    readonly heartbeat: (neededPosition: number, state?: object) => void;
    readonly addReplica: () => void;
  } {
    let listener: (heartbeat: NodeHeartbeat) => void = ignore;
    const membership = {
      nodeId: 0,
      onHeartbeat(given: typeof listener) {
        listener = given;
        return ignore;
      },
    };
    const exporting = { sharedPosition: 59, ownPosition: 69 };
    const replicas = { others: [1], onChange: vi.fn(() => ignore) };
    const addReplica = () => {
      replicas.others.push(2);
      replicas.onChange.mock.lastCall[0]();
    };
    const common = { partitionId: 3, replicas, membership, exporting, runtime: SYSTEM_RUNTIME };
    const processing = { isBlocked: false };
    const options = { ...common, processing, statePosition: () => statePosition };
    const heartbeat = (neededPosition: number, state = {}) => {
      const partition = {
        partitionId: 3,
        role: 'follower',
        epoch: 1,
        entry: 1,
        neededPosition,
        ...state,
      } as const;
      const shape = { clusterSize: 2, partitionsCount: 3, replicationFactor: 2 };
      const node = { nodeId: 1, member: 'm', version: '1.0.0', host: 'h', port: 1, shape };
      listener({ ...node, partitions: [{ ...partition, partitionId: 2, neededPosition: 1 }, partition] });
    };
    return { bound: new CompactionBound(options), heartbeat, addReplica, exporting, processing };
  }

  test('given all replicas were heard, then the reader that is furthest behind counts', () => {
    const { bound: own, heartbeat } = bound();
    expect(own.lowestPosition).toBe(0);
    heartbeat(80);
    expect(own.lowestPosition).toBe(60);
    heartbeat(20, { role: 'leader', isUnhealthy: true });
    expect(own.lowestPosition).toBe(20);
  });

  test('given a replica that is added, then nothing may go until it is heard', () => {
    const { bound: own, heartbeat, addReplica } = bound();
    heartbeat(80);
    addReplica();
    expect(own.lowestPosition).toBe(0);
  });

  test.each([{ role: 'failed' }, { isUnhealthy: true }, { partitionId: 1 }])(
    'given a heartbeat with %j, then it does not count',
    (state) => {
      const { bound: own, heartbeat } = bound();
      heartbeat(80, state);
      expect(own.lowestPosition).toBe(0);
    },
  );

  test("given a follower's read model that cannot be written, then it keeps the log until the disk is full", () => {
    const { bound: own, heartbeat, processing } = bound();
    heartbeat(20, { isHistoryFailing: true });
    expect(own.lowestPosition).toBe(20);
    processing.isBlocked = true;
    expect(own.lowestPosition).toBe(60);
    heartbeat(21);
    expect(own.lowestPosition).toBe(21);
  });

  test("given a full disk, then the leader's failing read model loses the log only if another one is written", () => {
    const { bound: own, heartbeat, exporting, processing } = bound();
    Object.assign(exporting, { ownPosition: 9, isHistoryFailing: true });
    processing.isBlocked = true;
    heartbeat(40, { isHistoryFailing: true });
    expect(own.lowestPosition).toBe(10);
    heartbeat(40);
    expect(own.lowestPosition).toBe(40);
  });

  test('given a backup, then nothing may go until it has ended', () => {
    const { bound: own, heartbeat } = bound();
    heartbeat(80);
    own.isBackedUp = true;
    expect(own.lowestPosition).toBe(0);
    own.isBackedUp = false;
    expect(own.lowestPosition).toBe(60);
  });

  test('given a replica, then it tells what its newest checkpoint and the exporters of its machine need', () => {
    expect(bound(41).bound.ownPosition).toBe(41);
    expect(bound(90).bound.ownPosition).toBe(70);
  });
});

describe('when a snapshot is due', () => {
  const log = { bytes: 100 * MEGABYTE, firstEntry: 101, lastEntry: 200 };
  const snapshot = (entry: number, byteLength: number) => ({ cursor: { ...LOG_START, entry }, byteLength });

  test.each([
    ['there is none and the log is long', undefined, true],
    ['little has come since the last one', snapshot(150, 1), false],
    ['just too little has come', snapshot(137, 1), false],
    ['just enough has come', snapshot(136, 1), true],
    ['the log is as large as the last one', snapshot(20, 100 * MEGABYTE), true],
    ['much has come since the last one', snapshot(130, 1), true],
    ['the last one was larger than what has come since', snapshot(130, 80 * MEGABYTE), false],
    ['the last one is from before the log begins', snapshot(20, 1), true],
  ])('given %s, then it is %o', (_, newest, isDue) => {
    expect(isSnapshotDue(log, newest, 64 * MEGABYTE)).toBe(isDue);
  });
});

describe('a leader that shortens the log', () => {
  let steps: string[];
  let needed: number;
  let failure: Error | undefined;
  let newest: StoredSnapshot | undefined;
  let [deleteBefore, requireSpace, peers, nowMs] = [];
  const hear = (replica, disk?) =>
    peers.heard({ nodeId: 2, disk, partitions: [{ partitionId: 1, role: 'follower', ...replica }] });

  beforeEach(() => {
    [deleteBefore, requireSpace, nowMs] = [vi.fn(), vi.fn(), 0];
    peers = new SnapshotPeers(1, { monotonicMs: () => nowMs });
    steps = [];
    needed = Infinity;
    failure = undefined;
    newest = undefined;
  });

  /** The state has everything up to position 90. */
  async function compactionOf(changes = {}): Promise<LogCompaction> {
    const checkpoints = new MemoryCheckpoints();
    const metadata = new TextEncoder().encode(JSON.stringify({ lastProcessedPosition: 90, keyCounter: 1 }));
    await checkpoints.begin().commit(95, metadata);
    const log: Pick<PartitionLog, 'partitionId' | 'find' | 'compactBefore'> = {
      partitionId: 1,
      // Batches of ten records.
      find: (position) => Promise.resolve(cursorAt(Math.floor((Number(position) - 1) / 10) * 10)),
      compactBefore: (position) => {
        steps.push(`compact ${position}`);
        return Promise.resolve();
      },
    };
    const snapshots: SnapshotStore = {
      isOnBrokerDisks: true,
      deleteBefore,
      newest: () => Promise.resolve(newest),
      async write(cursor, bytes) {
        const pieces: Uint8Array[] = [];
        for await (const piece of bytes) pieces.push(piece);
        if (failure !== undefined) throw failure;
        steps.push(`snapshot ${cursor.position} ${Buffer.concat(pieces).toString()}`);
        newest = { cursor, byteLength: 5, read: () => bytes };
      },
    };
    return new LogCompaction({
      log: log as PartitionLog,
      logSize: () => Promise.resolve({ bytes: 0, firstEntry: 1, lastEntry: 1 }),
      snapshots,
      disk: {
        checkpoints: Object.assign(checkpoints, { usedBytes: 100 }),
        requireSpace,
        copy: () => Promise.resolve({ read: () => pieces('sta', 'te'), remove: () => Promise.resolve() }),
      },
      takeCheckpoint: () => {
        steps.push('checkpoint');
        return Promise.resolve();
      },
      peers,
      transfers: new Transfers(SYSTEM_RUNTIME, { info: ignore }),
      neededPosition: () => needed,
      lastPosition: () => Infinity,
      periodMs: 3_600_000,
      compactionBytes: MEGABYTE,
      runtime: SYSTEM_RUNTIME,
      logger: { debug: ignore, info: ignore, warn: ignore, error: ignore },
      ...changes,
    });
  }

  test('given nobody needs more, then the log goes up to the snapshot, after that was stored', async () => {
    await (await compactionOf()).now();
    expect(steps).toEqual(['checkpoint', 'snapshot 90 state', 'compact 91']);
  });

  test('given a periodic compaction, then it keeps the newest records, in which a lost response may be', async () => {
    const runtime = new VirtualRuntime();
    // The log grows by one record a second, and has reached the snapshot's position when the compaction is due.
    const lastPosition = () => Math.floor(runtime.monotonicMs() / 1000);
    const compaction = await compactionOf({
      runtime,
      lastPosition,
      nodeId: 0,
      periodMs: 90_000,
      compactionBytes: 0,
    });
    while (!steps.some((step) => step.startsWith('compact')))
      await drive(runtime, sleep(runtime, 1000), 2000);
    compaction.stop();

    const keptPosition = Number(steps.at(-1).split(' ')[1]);
    expect(lastPosition() - keptPosition).toBeGreaterThanOrEqual(KEPT_LOG_MS / 1000 - 1);
  });

  test.each([
    ['has caught up', () => hear({ isCaughtUp: true })],
    ['has been silent for long', () => (nowMs += 600_000)],
  ])(
    'given a download that begins during an upload, then its snapshot stays until the replica %s',
    async (_, end) => {
      const compaction = await compactionOf();
      requireSpace.mockImplementationOnce(() => hear({ transfer: { doneBytes: 1 } }));
      await compaction.now();
      expect([newest.cursor.position, deleteBefore.mock.calls]).toEqual([90, []]);
      end();
      await compaction.now();
      expect(deleteBefore.mock.calls).toEqual([[90]]);
    },
  );

  test.each([
    [1, undefined],
    [0, 90],
  ])(
    'given a replica that has downloaded %i bytes, then the new snapshot is at %s',
    async (doneBytes, position) => {
      hear({ transfer: { doneBytes } });
      await (await compactionOf()).now();
      expect(newest?.cursor.position).toBe(position);
    },
  );

  test('given no space for the copy and the snapshot, then the log is compacted up to the previous snapshot', async () => {
    newest = { cursor: cursorAt(20), byteLength: 5 };
    requireSpace.mockImplementation((bytes) => Promise.reject(new Error(`no space for ${bytes}`)));
    await expect((await compactionOf()).now()).rejects.toThrow('no space for 200');
    expect(steps).toEqual(['checkpoint', 'compact 21']);
  });

  test('given a follower without space, then the snapshot is declined, unless that disk is already full', async () => {
    const compaction = await compactionOf();
    hear({}, { freeBytes: 1070, reservedBytes: 1000 });
    await expect(compaction.now()).rejects.toThrow('30 bytes are missing in the data directory of broker 2');
    hear({}, { freeBytes: 999, reservedBytes: 1000 });
    await compaction.now();
    expect(steps.at(-1)).toBe('compact 91');
  });

  test('given a long log, then it is compacted in slices', async () => {
    const log = {
      find: async (at) => (at === 'start' ? LOG_START : { position: at - 1, entry: at - 1 }),
      compactBefore: async (position) => steps.push(position),
    };
    const logSize = async () => ({ bytes: 900 * MEGABYTE, firstEntry: 1, lastEntry: 900 });
    await (await compactionOf({ log, logSize })).now();
    expect(steps.slice(2)).toEqual([31, 61, 91]);
  });

  test('given a reader that is behind the snapshot, then what it needs stays', async () => {
    needed = 17;
    await (await compactionOf()).now();
    expect(steps.at(-1)).toBe('compact 17');
  });

  test('given a snapshot that cannot be stored, then nothing goes', async () => {
    failure = new Error('no majority');
    await expect((await compactionOf()).now()).rejects.toThrow('no majority');
    expect(steps).toEqual(['checkpoint']);
  });

  test('given a newer snapshot of another leader, then none is written, and the log goes up to that one', async () => {
    newest = { cursor: cursorAt(120), byteLength: 5, read: () => ({}) as AsyncIterable<Uint8Array> };
    await (await compactionOf()).now();
    expect(steps).toEqual(['checkpoint', 'compact 121']);
  });

  test('given nothing new since the last snapshot, then none is written', async () => {
    const compaction = await compactionOf();
    await Promise.all([compaction.now(), compaction.now()]);
    expect(steps.slice(3)).toEqual(['checkpoint', 'compact 91']);
  });

  test('given a check that fails, then it is logged and repeated, until the broker steps down', async () => {
    const [runtime, warn] = [new VirtualRuntime(), vi.fn()];
    const logSize = vi
      .fn(() => Promise.reject(compaction.stop()))
      .mockRejectedValueOnce(new Error('no leader'))
      .mockResolvedValueOnce({ bytes: 0, firstEntry: 1, lastEntry: 1 });
    const compaction = await compactionOf({ runtime, logSize, logger: { warn }, nodeId: 1, periodMs: 100 });
    runtime.advance(0);
    expect(runtime.nextInMs).toBeGreaterThan(100);
    await drive(runtime, new Promise((resolve) => runtime.after(1000, resolve)));
    expect(warn).toHaveBeenCalledExactlyOnceWith(expect.anything(), expect.stringContaining('no leader'));
    expect([logSize.mock.calls.length, steps, runtime.nextInMs]).toEqual([3, [], undefined]);
  });

  test('given a step-down during the checkpoint, then nothing is written or compacted', async () => {
    newest = { cursor: cursorAt(10) };
    const compaction = await compactionOf({ takeCheckpoint: () => compaction.stop() });
    await compaction.now();
    expect(steps).toEqual([]);
  });

  test('given a step-down during the upload, then the snapshot is given up', async () => {
    function write(_cursor, bytes) {
      compaction.stop();
      return bytes.next();
    }
    const compaction = await compactionOf({ snapshots: { newest: ignore, write } });
    await expect(compaction.now()).rejects.toThrow('does not lead');
  });

  test('given a broker that leads no longer, then it does nothing', async () => {
    const compaction = await compactionOf();
    compaction.stop();
    await compaction.now();
    expect(steps).toEqual([]);
  });
});

async function* pieces(...texts: readonly string[]): AsyncGenerator<Uint8Array> {
  for (const text of texts) yield Buffer.from(text);
}

function cursorAt(position: number): LogCursor {
  return { ...LOG_START, position, entry: position / 10 };
}

function ignore(): void {
  // Nobody reads it.
}
