/**
 * In-memory checkpoints, for tests and for a server without a data directory. They let the server compact its log, and keep
 * rarely used entities as bytes, which are smaller than objects.
 */
import type { EntityChange } from './change-batch.js';
import { CheckpointWriteError, type EntityKey } from './checkpoint-error.js';
import type { Checkpoints, NextCheckpoint, NextCheckpointOptions } from './checkpoints.js';
import { isIndexTable } from './entry-key.js';

const NO_METADATA = new Uint8Array(0);

export class MemoryCheckpoints implements Checkpoints {
  readonly #tables = new Map<string, Map<EntityKey, Uint8Array>>();
  #position = 0;
  #metadata = NO_METADATA;
  #sizeBytes = 0;
  #next: NextCheckpoint | undefined;

  get position(): number {
    return this.#position;
  }

  get metadata(): Uint8Array {
    return this.#metadata;
  }

  get tables(): readonly string[] {
    return [...this.#tables.keys()].filter((table) => !isIndexTable(table));
  }

  /** Bytes of all entities, without their keys. */
  get sizeBytes(): number {
    return this.#sizeBytes;
  }

  read(table: string, key: EntityKey): Uint8Array | undefined {
    return this.#tables.get(table)?.get(key);
  }

  scan(table: string): Iterable<readonly [EntityKey, Uint8Array]> {
    const entities = [...(this.#tables.get(table) ?? [])];
    return entities.sort(([a], [b]) => (typeof a === 'number' && typeof b === 'number' ? a - b : 0));
  }

  begin({ dropsIndexes = false }: NextCheckpointOptions = {}): NextCheckpoint {
    if (this.#next !== undefined) throw new CheckpointWriteError('A checkpoint is already being written');
    const written: (readonly [string, readonly EntityChange[]])[] = [];
    const next: NextCheckpoint = {
      write: (table, changes) => {
        written.push([table, changes.map(({ key, bytes }) => ({ key, bytes: bytes?.slice() }))]);
        return Promise.resolve();
      },
      commit: (position, metadata) => {
        if (this.#next !== next) {
          const message = 'The checkpoint was already committed or aborted';
          return Promise.reject(new CheckpointWriteError(message));
        }
        this.#next = undefined;
        if (dropsIndexes) this.#dropIndexes();
        for (const [table, changes] of written) this.#change(table, changes);
        this.#position = position;
        this.#metadata = metadata.slice();
        return Promise.resolve();
      },
      abort: () => {
        if (this.#next === next) this.#next = undefined;
        return Promise.resolve();
      },
    };
    this.#next = next;
    return next;
  }

  close(): Promise<void> {
    this.#tables.clear();
    this.#sizeBytes = 0;
    return Promise.resolve();
  }

  #dropIndexes(): void {
    for (const [table, entries] of this.#tables) {
      if (!isIndexTable(table)) continue;
      for (const bytes of entries.values()) this.#sizeBytes -= bytes.length;
      this.#tables.delete(table);
    }
  }

  #change(table: string, changes: readonly EntityChange[]): void {
    let entities = this.#tables.get(table);
    if (entities === undefined) this.#tables.set(table, (entities = new Map<EntityKey, Uint8Array>()));
    for (const { key, bytes } of changes) {
      this.#sizeBytes += (bytes?.length ?? 0) - (entities.get(key)?.length ?? 0);
      if (bytes === undefined) entities.delete(key);
      else entities.set(key, bytes);
    }
  }
}
