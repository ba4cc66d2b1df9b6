/**
 * Checkpoints of the tables of one partition, in one LMDB environment.
 *
 * Invariants
 *  1. A checkpoint is one transaction: its entries, its position and its metadata appear together or not at
 *     all, and only when they are on disk.
 *  2. Every value is compared with its checksum before it is returned.
 */

import { closeSync, fstatSync, mkdirSync, openSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { join } from 'node:path';
import type { Transaction } from 'lmdb';
import {
  CheckpointCorruptionError,
  CheckpointError,
  CheckpointWriteError,
  type EntityKey,
} from './checkpoint-error.js';
import { readHeader, type CheckpointHeader } from './checkpoint-header.js';
import { CheckpointWriter } from './checkpoint-writer.js';
import type { Checkpoints, NextCheckpointOptions, PinnedCheckpoint, RewriteOptions } from './checkpoints.js';
import { guarded, needsReopening } from './corruption.js';
import { forgetDataSize, recordDataSize, requireReadableDataFile } from './data-file.js';
import { entryKey, isHashed, isIndexTable, tablePrefix } from './entry-key.js';
import { isIntact, openHashedValue, openValue } from './entry-value.js';
import { DATA_FILE, openEnvironment, usedBytesOf, type Environment } from './environment.js';
import {
  beginFirstReading,
  copyVerified,
  endFirstReading,
  markUnread,
  verifyInUse,
} from './first-reading.js';
import {
  DEFAULT_MAP_SIZE_BYTES,
  MAX_MAPPED_BYTES,
  MAX_SMALL_CHECKPOINT_BYTES,
  MAX_SMALL_CHECKPOINT_ENTRIES,
} from './limits.js';
import { replaceDataFile } from './rewrite.js';
import { scanTable } from './table-scan.js';
import { WRITER_THREADS } from './writer-thread.js';

export interface CheckpointStoreOptions {
  /** Address space to reserve, in bytes. */
  readonly mapSizeBytes?: number;
}

export class CheckpointStore implements Checkpoints {
  readonly directory: string;
  readonly #mapSizeBytes: number;
  #environment: Environment;
  readonly #prefixes = new Map<string, Buffer>();
  /** The tables that have not been scanned yet. Once none is left, the checkpoint is known to be readable. */
  readonly #unread: Set<string>;
  #header: CheckpointHeader;
  /**
   * The transaction that reads the newest checkpoint. It stays open, because beginning one writes to the mapped lock file. On a
   * file system that accepts no writes, that would block all partitions of this thread.
   */
  #newest: Transaction | undefined;
  /** A descriptor of the data file, for reading its size; undefined once the store is closed. */
  #file: number | undefined;
  /** The minimum size of the data file. Only a rewrite shrinks the file, so a smaller file has been truncated. */
  #leastBytes: number;
  #writer: CheckpointWriter | undefined;
  /** Bytes read since the last checkpoint began. */
  #recentBytes = 0;
  /** Bytes read since the file was mapped into memory. */
  #mappedBytes = 0;
  #runningBackups = 0;
  readonly #pins = new Set<Transaction>();
  /** Counts the running scans and verifications. The file must not be replaced during one. */
  #runningReads = 0;
  #rewrite: { readonly cancelled: AbortController; readonly done: Promise<void> } | undefined;
  /** Whether nothing has been written since the last rewrite. */
  #isRewritten = false;
  /**
   * The function that syncs the directory. It is set only between the rename of a rewritten file and the sync that makes this
   * rename durable.
   */
  #syncFileName: (() => Promise<void>) | undefined;
  readonly #closed = new AbortController();
  /** The damage that a verification or a read has found. */
  #damage: CheckpointCorruptionError | undefined;
  /** Set when a verification has found damage. All reads then fail, because a read cannot notice a lost or outdated entry. */
  #mayLackEntries = false;

  /**
   * Opens the checkpoints in a directory, which is created if it is missing. The caller must hold the lock of the
   * data directory, because only one process may write.
   * @throws CheckpointCorruptionError, CheckpointFormatError, CheckpointError
   */
  static open(directory: string, options: CheckpointStoreOptions = {}): CheckpointStore {
    return new CheckpointStore(directory, options.mapSizeBytes ?? DEFAULT_MAP_SIZE_BYTES);
  }

  private constructor(directory: string, mapSizeBytes: number) {
    this.directory = directory;
    this.#mapSizeBytes = mapSizeBytes;
    mkdirSync(directory, { recursive: true });
    requireReadableDataFile(directory);
    beginFirstReading(directory, mapSizeBytes);
    [this.#environment, this.#header, this.#newest] = openNewest(directory, mapSizeBytes);
    this.#file = openSync(join(directory, DATA_FILE), 'r');
    this.#leastBytes = this.sizeBytes;
    this.#unread = new Set(this.tables);
    this.#noteRead();
  }

  /** Size of the data file; 0 once the store is closed. */
  get sizeBytes(): number {
    return this.#file === undefined ? 0 : fstatSync(this.#file).size;
  }

  get usedBytes(): number {
    return this.#reopeningOnce(() => usedBytesOf(this.#environment));
  }

  /** The position of the log that the newest checkpoint reflects; 0 when there is none. */
  get position(): number {
    return this.#header.position;
  }

  /** The metadata of the newest checkpoint; empty without a checkpoint. */
  get metadata(): Uint8Array {
    return this.#header.metadata;
  }

  /** The tables of the newest checkpoint, except for the index tables. */
  get tables(): string[] {
    return [...this.#header.tables.keys()].filter((table) => !isIndexTable(table));
  }

  get wantsCheckpoint(): boolean {
    return this.#recentBytes > MAX_MAPPED_BYTES;
  }

  /**
   * The bytes of one entity in the newest checkpoint; `undefined` when it is not there.
   * @throws CheckpointCorruptionError when they are damaged.
   */
  read(table: string, key: EntityKey): Uint8Array | undefined {
    if (this.#damage !== undefined && this.#mayLackEntries) throw this.#damage;
    try {
      return this.#read(table, key);
    } catch (error) {
      this.#noteDamage(error);
      throw error;
    }
  }

  pin(): PinnedCheckpoint {
    if (this.#damage !== undefined) throw this.#damage;
    const transaction = this.#environment.useReadTransaction();
    this.#pins.add(transaction);
    return {
      read: (table, key) => this.#read(table, key, { transaction }),
      release: () => {
        if (this.#pins.delete(transaction)) transaction.done();
      },
    };
  }

  #endTransactions(): void {
    this.#newest?.done();
    this.#newest = undefined;
    for (const transaction of this.#pins) transaction.done();
    this.#pins.clear();
  }

  #read(table: string, key: EntityKey, pin?: { readonly transaction: Transaction }): Uint8Array | undefined {
    this.#requireWholeFile();
    if (isIndexTable(table) && !this.#header.tables.has(table)) return undefined;
    const storedKey = entryKey(this.#prefix(table), key);
    const sealed = this.#reopeningOnce(() => {
      if (pin !== undefined && !this.#pins.has(pin.transaction))
        throw new CheckpointError(`The checkpoint in ${this.directory} was closed while it was being read`);
      const options = pin ?? (this.#newest && { transaction: this.#newest });
      return guarded(this.directory, () => this.#environment.get(storedKey, options), table, key);
    });
    if (sealed === undefined) return undefined;
    this.#recentBytes += sealed.length;
    this.#mappedBytes += sealed.length;
    if (!isIntact(storedKey, sealed)) {
      throw new CheckpointCorruptionError(this.directory, 'a value does not match its checksum', table, key);
    }
    return isHashed(key) ? openHashedValue(sealed).bytes : openValue(sealed);
  }

  /**
   * All entities of a table in the newest checkpoint; numeric keys ascend.
   * @throws CheckpointCorruptionError at a damaged entity, or at the end when some are missing.
   */
  *scan(table: string): Generator<readonly [EntityKey, Uint8Array]> {
    const summary = this.#header.tables.get(table);
    if (summary === undefined) return;
    const entities = scanTable(this.#environment, this.directory, table, summary);
    const next = (): IteratorResult<readonly [EntityKey, Uint8Array]> =>
      guarded(this.directory, () => entities.next(), table);
    this.#runningReads += 1;
    try {
      for (let step = next(); step.done !== true; step = next()) yield step.value;
    } finally {
      this.#runningReads -= 1;
    }
    if (this.#unread.delete(table)) this.#noteRead();
  }

  /** Starts the next checkpoint. @throws CheckpointWriteError while another one is written. */
  begin({ dropsIndexes = false }: NextCheckpointOptions = {}): CheckpointWriter {
    this.#recentBytes = 0;
    if (this.#damage !== undefined) throw this.#damage;
    if (this.#writer !== undefined) throw new CheckpointWriteError('A checkpoint is already being written');
    this.#rewrite?.cancelled.abort(new CheckpointWriteError('A checkpoint has interrupted the rewrite'));
    this.#isRewritten = false;
    this.#writer = new CheckpointWriter(
      (checkpoint) => WRITER_THREADS.add(this, checkpoint),
      (end) => {
        this.#writer = undefined;
        if (end === 'committed') this.#showNewest();
        else if (end === 'failed') this.#reopen();
      },
      { directory: this.directory, mapSizeBytes: this.#mapSizeBytes, dropsIndexes },
      this.#syncFileName,
    );
    return this.#writer;
  }

  get awaitedWrite(): object | undefined {
    return this.#writer?.awaitedWrite;
  }

  /** Starts the writer thread ahead of the first checkpoint. The start takes about 100 ms of CPU time. */
  startWriterThread(): void {
    WRITER_THREADS.prepare(this);
  }

  verifyIfSmall(): void {
    for (const table of this.#isSmall ? this.#header.tables.keys() : []) {
      for (const _entry of this.scan(table));
    }
    this.#unread.clear();
    this.#noteRead();
  }

  async verify(): Promise<void> {
    if (this.#damage !== undefined) throw this.#damage;
    this.#runningReads += 1;
    try {
      await verifyInUse(this.directory, this.#mapSizeBytes, this.#closed.signal);
    } catch (error) {
      this.#noteDamage(error);
      this.#mayLackEntries = this.isDamaged;
      throw error;
    } finally {
      this.#runningReads -= 1;
    }
  }

  get isDamaged(): boolean {
    return this.#damage !== undefined;
  }

  /**
   * Marks the store as damaged if the error reports corruption. A damaged store writes no more checkpoints, which also keeps the
   * log from being compacted. The next start verifies the whole file.
   */
  #noteDamage(error: unknown): void {
    if (!(error instanceof CheckpointCorruptionError)) return;
    this.#damage = error;
    markUnread(this.directory);
  }

  get #isSmall(): boolean {
    const entries = [...this.#header.tables.values()].reduce((sum, { count }) => sum + count, 0);
    return entries <= MAX_SMALL_CHECKPOINT_ENTRIES && this.sizeBytes <= MAX_SMALL_CHECKPOINT_BYTES;
  }

  /** Copies the newest checkpoint, compacted, into another directory, which must be empty or missing. */
  async backup(directory: string): Promise<void> {
    if (this.#damage !== undefined) throw this.#damage;
    mkdirSync(directory, { recursive: true });
    this.#runningBackups += 1;
    try {
      await this.#environment.backup(directory, true);
    } finally {
      this.#runningBackups -= 1;
    }
  }

  get isRewriting(): boolean {
    return this.#rewrite !== undefined;
  }

  async rewrite(options: RewriteOptions): Promise<void> {
    if (this.#isRewritten || this.position === 0) return;
    if (this.isRewriting) throw new CheckpointWriteError('The checkpoint is already being rewritten');
    this.#requireUnused();
    const cancelled = new AbortController();
    const done = this.#replaceByCopy(options, cancelled.signal).finally(() => (this.#rewrite = undefined));
    this.#rewrite = { cancelled, done };
    await done;
    this.#isRewritten = !cancelled.signal.aborted;
  }

  async #replaceByCopy(
    { requireSpace, syncDirectory }: RewriteOptions,
    cancelled: AbortSignal,
  ): Promise<void> {
    const { directory } = this;
    const scratch = `${directory}.rewriting`;
    const removeScratch = () => rm(scratch, { recursive: true, force: true, maxRetries: 3 });
    await removeScratch();
    await requireSpace(directory, this.usedBytes);
    try {
      mkdirSync(scratch);
      // The directory's name is unique, because a copy process that a killed broker started may still be running.
      const copy = await mkdtemp(join(scratch, 'copy-'));
      await copyVerified(directory, copy, this.#mapSizeBytes, cancelled);
      forgetDataSize(directory);
      await syncDirectory(directory);
      cancelled.throwIfAborted();
      this.#requireUnused();
      this.#syncFileName = () => syncDirectory(directory);
      this.#reopen(() => this.#switchTo(copy));
      await this.#syncFileName();
      this.#syncFileName = undefined;
      recordDataSize(directory);
    } finally {
      await removeScratch();
    }
  }

  #requireUnused(): void {
    this.#closed.signal.throwIfAborted();
    if (this.#damage !== undefined) throw this.#damage;
    if (this.#writer !== undefined || this.#runningBackups + this.#runningReads + this.#pins.size > 0)
      throw new CheckpointWriteError('The checkpoint is being written, copied or verified');
  }

  #switchTo(copy: string): void {
    if (this.#file !== undefined) closeSync(this.#file);
    this.#file = undefined;
    try {
      replaceDataFile(this.directory, copy);
    } finally {
      this.#file = openSync(join(this.directory, DATA_FILE), 'r');
      this.#leastBytes = this.sizeBytes;
    }
  }

  /** Aborts a checkpoint that is being written, and closes the files. */
  async close(): Promise<void> {
    this.#closed.abort();
    this.#rewrite?.cancelled.abort();
    await this.#writer?.abort();
    await this.#rewrite?.done.catch(() => undefined);
    await WRITER_THREADS.release(this);
    this.#endTransactions();
    await this.#environment.close();
    if (this.#file !== undefined) closeSync(this.#file);
    this.#file = undefined;
  }

  /**
   * Runs an access, and retries it once after reopening the environment, because LMDB may reject every access after a failed
   * write.
   */
  #reopeningOnce<T>(access: () => T): T {
    try {
      return access();
    } catch (error) {
      if (!needsReopening(error)) throw error;
      this.#reopen();
      return access();
    }
  }

  #reopen(whileClosed?: () => void): void {
    this.#writer?.waitUntilClosed();
    this.#endTransactions();
    // This thread has no pending writes, so the environment closes synchronously.
    void this.#environment.close();
    try {
      whileClosed?.();
    } finally {
      [this.#environment, this.#header, this.#newest] = openNewest(this.directory, this.#mapSizeBytes);
    }
  }

  #showNewest(): void {
    this.#newest?.done();
    this.#newest = undefined;
    this.#environment.resetReadTxn();
    // A rewrite of the file runs in its own process. If that was cancelled, it has left an entry in LMDB's reader table, which
    // would keep old pages from being reused. This clears such entries.
    this.#environment.readerCheck();
    this.#header = readHeader(this.#environment, this.directory);
    this.#newest = this.#environment.useReadTransaction();
    this.#leastBytes = this.sizeBytes;
    if (this.#mappedBytes > MAX_MAPPED_BYTES && this.#runningBackups + this.#pins.size === 0) this.#mapAnew();
  }

  /**
   * Reopens the LMDB environment to release its memory-mapped pages. That works because the writer thread, which shares the
   * memory map, has closed the environment after its last checkpoint.
   */
  #mapAnew(): void {
    this.#reopen();
    this.#mappedBytes = 0;
  }

  /** Throws if the data file has been truncated. It is memory-mapped, so a read beyond its end would crash the process. */
  #requireWholeFile(): void {
    const { sizeBytes } = this;
    if (this.#file === undefined || sizeBytes >= this.#leastBytes) return;
    throw new CheckpointCorruptionError(
      this.directory,
      `the file was cut off at ${sizeBytes} bytes and had ${this.#leastBytes}`,
    );
  }

  #prefix(table: string): Buffer {
    let prefix = this.#prefixes.get(table);
    if (prefix === undefined) this.#prefixes.set(table, (prefix = tablePrefix(table)));
    return prefix;
  }

  #noteRead(): void {
    if (this.#unread.size === 0) endFirstReading(this.directory);
  }
}

function openNewest(directory: string, mapSizeBytes: number): [Environment, CheckpointHeader, Transaction] {
  return guarded(directory, () => {
    const environment = openEnvironment(directory, mapSizeBytes);
    // Clear the stale reader slots of killed processes, which would keep old pages from being reused.
    environment.readerCheck();
    try {
      return [environment, readHeader(environment, directory), environment.useReadTransaction()];
    } catch (error) {
      void environment.close();
      throw error;
    }
  });
}
