/** A replica with data from before the log begins: what it takes up, and from where. */
import { followedRecords } from '@grevy/broker';
import { createReadStream } from 'node:fs';
import { mkdtemp, readdir, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { LOG_START, LogError, logStartAt, type LogCursor, type PartitionLog } from '@grevy/log';
import { SYSTEM_RUNTIME, VirtualRuntime } from '@grevy/runtime';
import { CheckpointStore } from '@grevy/store';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { CheckpointFiles } from '../src/replicas/checkpoint-files.js';
import { ReplicaState, type ReplicaStateOptions } from '../src/replicas/replica-state.js';
import type { SnapshotStore } from '../src/snapshots/snapshot-store.js';

const FIRST_POSITION = 101;
const OPEN = new AbortController().signal;
const LOGGER = { debug: ignore, info: ignore, warn: ignore, error: ignore };

/** It has nothing before its first position. */
const LOG = {
  partitionId: 1,
  find(position: number | 'start'): Promise<LogCursor> {
    if (position === 'start') return Promise.resolve(logStartAt(FIRST_POSITION));
    if (position < FIRST_POSITION) return Promise.reject(new LogError('TRIMMED', 'It is gone.'));
    return Promise.resolve(logStartAt(position));
  },
  async *follow() {
    // Nothing more comes.
  },
} as unknown as PartitionLog;

describe('a replica that was away for too long', () => {
  let directory: string;
  let state: ReplicaState | undefined;
  let disk;

  beforeEach(async () => {
    directory = await mkdtemp(join(tmpdir(), 'grevy-late-'));
  });
  afterEach(async () => {
    await disk?.close();
    state = disk = undefined;
    await rm(directory, { recursive: true, force: true });
  });

  /** With one entity, whose key is the position. */
  async function checkpointAt(position: number, name: string): Promise<void> {
    const store = CheckpointStore.open(join(directory, name));
    const next = store.begin();
    await next.write('entities', [{ key: position, bytes: new Uint8Array([1]) }]);
    const metadata = JSON.stringify({ lastProcessedPosition: position, keyCounter: 1 });
    await next.commit(position, new TextEncoder().encode(metadata));
    await store.close();
  }

  /** The first attempt to read it fails half-way, and then a newer one takes its place. */
  function snapshotOf(name: string): SnapshotStore {
    let readings = 0;
    async function* read() {
      readings += 1;
      for await (const piece of createReadStream(join(directory, name, 'data.mdb'))) {
        yield piece as Uint8Array;
        if (readings === 1) throw new Error('It is not whole.');
      }
    }
    return {
      newest: () => Promise.resolve({ id: String(readings), cursor: logStartAt(121), byteLength: 1, read }),
      write: () => Promise.reject(new Error('Nobody writes.')),
    };
  }

  function open(
    snapshots: SnapshotStore,
    others: Partial<Pick<ReplicaStateOptions, 'log' | 'runtime'>> = {},
  ): ReplicaState {
    disk = new CheckpointFiles(join(directory, 'state'));
    state = new ReplicaState({
      disk,
      log: LOG,
      snapshots,
      runtime: SYSTEM_RUNTIME,
      logger: LOGGER,
      ...others,
    });
    return state;
  }

  test('given a checkpoint that the log does not go back to, then the snapshot takes its place as a whole', async () => {
    await checkpointAt(50, 'state');
    await checkpointAt(120, 'leader');
    const late = open(snapshotOf('leader'));

    expect(await late.catchUp(OPEN)).toBe(true);

    expect(late.checkpoints.position).toBe(120);
    expect([...late.checkpoints.scan('entities')].map(([key]) => key)).toEqual([120]);
    expect((await readdir(directory)).sort()).toEqual(['leader', 'state']);
  });

  test('given a compaction while exporters open, then they open again with the snapshot; other failures are thrown', async () => {
    await checkpointAt(50, 'state');
    await checkpointAt(120, 'leader');
    let start = LOG_START;
    const late = open(snapshotOf('leader'), { log: { ...LOG, find: () => Promise.resolve(start) } });
    const positions: number[] = [];

    const opening = late.despiteCompaction(OPEN, () => {
      start = logStartAt(FIRST_POSITION);
      return Promise.reject(new Error(`attempt ${positions.push(late.checkpoints.position)}`));
    });

    await expect(opening).rejects.toThrow('attempt 2');
    expect(positions).toEqual([50, 120]);
  });

  test('given a checkpoint within the log, then it stays, whatever snapshots there are', async () => {
    await checkpointAt(110, 'state');
    await checkpointAt(120, 'leader');
    const level = open(snapshotOf('leader'));

    expect(await level.catchUp(OPEN)).toBe(false);

    expect(level.checkpoints.position).toBe(110);
  });

  test('given a log that ends before the checkpoint, then it was created anew, and the replica does not take part', async () => {
    await checkpointAt(120, 'state');
    const runtime = new VirtualRuntime();
    let isOver = false;
    const log = { partitionId: 1, find: () => Promise.resolve(LOG_START) } as unknown as PartitionLog;

    const refusing = open(snapshotOf('none'), { log, runtime })
      .refuseLostLog()
      .finally(() => (isOver = true));
    const passing = (async () => {
      while (!isOver) {
        runtime.runNext();
        await new Promise((resolve) => setImmediate(resolve));
      }
    })();

    await expect(refusing).rejects.toThrow(/log of partition 1 has lost records: it lacks position 120/);
    await passing;
  });

  test('given a log that was compacted beyond the checkpoint since the replica looked, then it is not taken for lost', async () => {
    await checkpointAt(50, 'state');

    await expect(open(snapshotOf('leader')).refuseLostLog()).resolves.toBeUndefined();
  });

  test('given an exporter that has had what is gone, then it goes on with the oldest record; else it is refused', async () => {
    await expect(followedRecords(LOG, FIRST_POSITION - 1)(51)).resolves.toBeDefined();
    await expect(followedRecords(LOG, FIRST_POSITION - 2)(51)).rejects.toMatchObject({ code: 'TRIMMED' });
  });
});

function ignore(): void {
  // Nobody reads it.
}
