/** One checkpoint being written: entries and the summaries of their tables change together. */

import { RunningSummary, encodeHeader, FORMAT_VERSION, type CheckpointHeader } from './checkpoint-header.js';
import { unpackChanges } from './change-batch.js';
import { HEADER_KEY, INDEX_KEYS, entryKey, isHashed, isIndexTable, tablePrefix } from './entry-key.js';
import { sealValue, sealedChecksum } from './entry-value.js';
import type { Environment } from './environment.js';
import { loadFreeList } from './free-list.js';

/** Writes one checkpoint. It must be used inside a write transaction of the environment. */
export class WriteTransaction {
  readonly #environment: Environment;
  readonly #summaries = new Map<string, RunningSummary>();
  #buffer = Buffer.alloc(0);

  /** Returns a shared buffer for values. Reusing it is safe, because LMDB copies each value immediately. */
  readonly #reuseBuffer = (length: number): Buffer => {
    if (length > this.#buffer.length) this.#buffer = Buffer.allocUnsafe(2 * length);
    return this.#buffer.subarray(0, length);
  };

  constructor(environment: Environment, previous: CheckpointHeader) {
    this.#environment = environment;
    for (const [table, summary] of previous.tables) this.#summaries.set(table, new RunningSummary(summary));
  }

  write(table: string, changes: ArrayBuffer): void {
    const prefix = tablePrefix(table);
    let summary = this.#summaries.get(table);
    if (summary === undefined) this.#summaries.set(table, (summary = new RunningSummary()));
    for (const { key, bytes } of unpackChanges(changes)) {
      const storedKey = entryKey(prefix, key);
      const previous = this.#environment.getBinaryFast(storedKey);
      if (previous !== undefined) summary.remove(sealedChecksum(previous));
      if (bytes !== undefined) {
        const sealed = sealValue(storedKey, bytes, isHashed(key) ? key : undefined, this.#reuseBuffer);
        summary.add(sealedChecksum(sealed));
        this.#environment.putSync(storedKey, sealed);
      } else if (previous !== undefined) {
        this.#environment.removeSync(storedKey);
      }
    }
  }

  /** Deletes all index tables, including stored entries that the header does not list. */
  dropIndexes(): void {
    for (const key of [...this.#environment.getKeys(INDEX_KEYS)]) this.#environment.removeSync(key);
    for (const table of this.#summaries.keys()) if (isIndexTable(table)) this.#summaries.delete(table);
  }

  /** Completes the checkpoint by writing its header. */
  finish(position: number, metadata: Uint8Array): void {
    const header = { formatVersion: FORMAT_VERSION, position, metadata, tables: this.#summaries };
    loadFreeList(this.#environment);
    this.#environment.putSync(HEADER_KEY, encodeHeader(header));
  }
}
