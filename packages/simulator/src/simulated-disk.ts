/**
 * A simulated disk with a replica's checkpoints, which survives the replica's process. A checkpoint that was being written when
 * the process was killed is lost.
 */
import { deserialize, serialize } from 'node:v8';
import type { CheckpointCopy, ReplicaDisk } from '@grevy/cluster';
import { MemoryCheckpoints, type Checkpoints, type NextCheckpoint } from '@grevy/store';
import type { SimulatedProcess } from './simulated-process.js';

const LONGEST_WRITE_MS = 50;
const PIECE_BYTES = 4096;

interface Content {
  readonly position: number;
  readonly metadata: Uint8Array;
  readonly tables: readonly (readonly [string, readonly (readonly [number | string, Uint8Array])[]])[];
}

type Changes = Parameters<NextCheckpoint['write']>;

export interface SimulatedDiskEvents {
  /** Called when a new checkpoint has been committed. */
  committed(): void;
  /** Called when a snapshot has replaced the disk's checkpoints. */
  restored(): void;
}

export class SimulatedDisk {
  #checkpoints = new MemoryCheckpoints();

  constructor(private readonly events: SimulatedDiskEvents) {}

  /** The newest checkpoint. */
  get newest(): Checkpoints {
    return this.#checkpoints;
  }

  /** Opens the disk for the replica's current process. */
  connect(process: SimulatedProcess): ReplicaDisk {
    const opened = this.#open(process);
    return {
      checkpoints: opened,
      requireSpace: () => Promise.resolve(),
      copy: () => Promise.resolve(this.#copy()),
      copyInto: () => Promise.reject(new Error('Nobody makes backups here.')),
      replace: async (snapshot, { onProgress } = {}) => {
        const pieces: Uint8Array[] = [];
        for await (const piece of snapshot.read()) pieces.push(piece);
        onProgress?.(snapshot.byteLength);
        await written(process);
        this.#checkpoints = await restored(deserialize(Buffer.concat(pieces)) as Content);
        this.events.restored();
      },
      close: () => Promise.resolve(),
    };
  }

  #open(process: SimulatedProcess): Checkpoints {
    const newest = () => this.#checkpoints;
    return {
      get position() {
        return newest().position;
      },
      get metadata() {
        return newest().metadata;
      },
      get tables() {
        return newest().tables;
      },
      get sizeBytes() {
        return newest().sizeBytes;
      },
      read: (table, key) => newest().read(table, key),
      scan: (table) => newest().scan(table),
      begin: () => {
        const changes: Changes[] = [];
        return {
          write: (table, some) => {
            changes.push([table, some.map(({ key, bytes }) => ({ key, bytes: bytes?.slice() }))]);
            return Promise.resolve();
          },
          commit: async (position, metadata) => {
            await written(process);
            await commit(newest(), changes, position, metadata);
            this.events.committed();
          },
          abort: () => Promise.resolve(),
        };
      },
      close: () => Promise.resolve(),
    };
  }

  #copy(): CheckpointCopy | undefined {
    const { position, metadata, tables } = this.#checkpoints;
    if (position === 0) return undefined;
    const all = tables.map((table) => [table, [...this.#checkpoints.scan(table)]] as const);
    const bytes = serialize({ position, metadata, tables: all } satisfies Content);
    return { byteLength: bytes.length, read: () => piecesOf(bytes), remove: () => Promise.resolve() };
  }
}

/** Waits for the random duration of a write. The promise never resolves if the process is killed first. */
function written(process: SimulatedProcess): Promise<void> {
  return new Promise((resolve) => {
    process.after(process.random() * LONGEST_WRITE_MS, resolve);
  });
}

function restored({ tables, position, metadata }: Content): Promise<MemoryCheckpoints> {
  const changes = tables.map(([table, entities]): Changes => [
    table,
    entities.map(([key, bytes]) => ({ key, bytes })),
  ]);
  return commit(new MemoryCheckpoints(), changes, position, metadata);
}

async function commit(
  checkpoints: MemoryCheckpoints,
  changes: readonly Changes[],
  position: number,
  metadata: Uint8Array,
): Promise<MemoryCheckpoints> {
  const next = checkpoints.begin();
  for (const [table, some] of changes) void next.write(table, some);
  await next.commit(position, metadata);
  return checkpoints;
}

async function* piecesOf(bytes: Uint8Array): AsyncGenerator<Uint8Array> {
  for (let start = 0; start < bytes.length; start += PIECE_BYTES) {
    yield bytes.subarray(start, start + PIECE_BYTES);
  }
}
