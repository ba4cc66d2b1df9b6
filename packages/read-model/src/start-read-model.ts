/** Starts the read model of a server, with the exporter that writes it and the thread that answers queries. */
import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import type { ConfigurationShape } from '@grevy/exporter-api';
import { createTemporaryDirectory } from '@grevy/runtime/temporary-directory';
import { type Pace, privateDirectoryMode } from '@grevy/runtime';
import { EXPORTER_MODULE } from './exporter/exporter-module.js';
import type { ReadModelExporterArguments } from './exporter/read-model-exporter.js';
import type { ReadModelImage } from './image/read-model-image.js';
import { DEFAULT_RETENTION_MS } from './limits.js';
import type { NewIncidents } from './entities/incidents/new-incidents.js';
import { prepareFile, type FileOptions } from './prepare-file.js';
import type { Progress } from './progress.js';
import { gapsOf, type Gaps } from './restoring/gaps.js';
import { isMarkedDamaged } from './storage/damage.js';
import type { ReadModel } from './read-model.js';
import { publishRetention, type RetentionSource } from './retention/followed-retention.js';
import type { Retention } from './retention/remove-expired.js';
import { QueryThreadPool } from './thread/query-thread-pool.js';
import { RemoteReadModel } from './thread/remote-read-model.js';
import { type ScrubProgress, WholeFileReads } from './thread/whole-file-reads.js';

export interface ReadModelOptions extends FileOptions {
  /**
   * The directory of `read-model.db`. Undefined for a read model that ends with the process, like an engine without a data
   * directory.
   */
  readonly directory: string | undefined;
  /** How long history is kept. Default: 30 days after the end. */
  readonly retention?: Retention;
  /** Replaces `retention` on a server that follows the rules of its installation. */
  readonly retentionSource?: RetentionSource | undefined;
  /** Whether the engine's clock is that of the machine, so that retention may use it. Default: false. */
  readonly followsWallClock?: boolean;
  /** The threads that run the queries. By default, the read model starts its own. */
  readonly queryThreads?: QueryThreadPool;
}

export interface StartedReadModel extends Gaps {
  readonly readModel: ReadModel;
  readonly file: string;
  /** SQLite's count of the changes to the file's tables and indexes. */
  readonly schemaRevision: number;
  /** Where the former file is now, if it was damaged and had to be replaced. */
  readonly damagedFile: string | undefined;
  /**
   * The reason why a database file of an older release could not be converted to the format in which it can shrink, if the
   * conversion failed.
   */
  readonly shrinkFailure: string | undefined;
  /**
   * The configuration of the exporter that writes the read model. Every partition of this node must run it. The exporter's ID is
   * tied to the database file, so a new file means a new ID. The broker then exports the log to it from the beginning.
   */
  readonly exporter: {
    readonly id: string;
    readonly module: string;
    readonly args: ConfigurationShape;
    /**
     * The exporters of several partitions may share a thread. They all write the same SQLite file, which allows only one writer
     * at a time.
     */
    readonly mayShareThread: true;
    readonly isProjection: true;
    /**
     * The path of SQLite's write-ahead log, which the broker syncs to disk for the exporter. SQLite syncs the main database file
     * itself before it resets or removes this log.
     * Closing a file handle releases all of the process's locks on that file. That is harmless here, because SQLite holds no
     * locks on the write-ahead log.
     */
    readonly unsyncedFile?: string;
    /**
     * The policy for a lagging exporter. The log keeps every record that this exporter has not read yet. The partition stops
     * accepting commands only when the log has no space left (ADR 49).
     */
    readonly lag: { readonly maxRecords: number; readonly then: 'stop-commands' };
  };
  /** Returns how far a partition's log had been projected at the last write to the database. */
  progressOf(partitionId: number): Progress;
  /** Reads the progress from the file, after something other than the exporter has written the file. */
  refreshProgress(): Promise<void>;
  /** Whether the file has been found to be damaged. */
  isDamaged(): boolean;
  /** The reason why the read model cannot be written or read at present. Undefined while it works. */
  failure(): string | undefined;
  /**
   * Registers a function that tells whether the exporters which write the read model are failing. Only the broker knows that.
   * While the function returns a failure, the read model rejects queries.
   */
  watchWriting(writeFailure: () => string | undefined): void;
  /** Opens a point-in-time copy of the read model's database file. The caller must close it. */
  openImage(): Promise<ReadModelImage>;
  /**
   * Compares all rows with their indexes.
   * @returns false if the read model was closed before the end
   * @throws if the file is damaged
   */
  scrub(pace: Pace, progress?: ScrubProgress): Promise<boolean>;
  /** Overwrites the bytes that deleted rows have left in the database file. */
  erase(pace: Pace): Promise<void>;
  /** Sets the one listener that is called shortly after incidents were created. */
  onIncidents(listener: (incidents: NewIncidents) => void): void;
  /** Stops answering queries. Close the partitions first: their exporters write until then. */
  close(): Promise<void>;
}

/** Name of the file in its directory. */
export const READ_MODEL_FILE = 'read-model.db';

export const DEFAULT_RETENTION: Retention = { afterEndMs: DEFAULT_RETENTION_MS, ofProcess: {} };

/**
 * Opens or creates the read model, and upgrades an older file to this version.
 * @throws {ReadModelError} when the file belongs to a newer version, or cannot be read
 */
export async function startReadModel(options: ReadModelOptions): Promise<StartedReadModel> {
  const { directory, retention = DEFAULT_RETENTION, followsWallClock = false, runtime } = options;
  if (directory !== undefined) await mkdir(directory, { recursive: true, mode: privateDirectoryMode() });
  const { path, remove } =
    directory === undefined
      ? await createTemporaryDirectory({ prefix: 'grevy-read-model-' })
      : { path: directory };
  const file = join(path, READ_MODEL_FILE);
  const prepared = await prepareFile(file, options);
  const { exporterId, damagedFile, shrinkFailure } = prepared;
  const { retentionSource, queryThreads = new QueryThreadPool(1) } = options;
  const args: ReadModelExporterArguments = {
    file,
    retention: retentionSource ? 'followed' : retention,
    followsWallClock,
  };
  const stopPublishing = retentionSource && publishRetention(file, retentionSource);
  const readModel = new RemoteReadModel(
    file,
    queryThreads.open(file),
    runtime,
    () => retentionSource?.current() ?? retention,
  );
  for (const progress of prepared.progress) readModel.reach(progress);
  const wholeFile = new WholeFileReads(file);
  const gaps = gapsOf(file, runtime, options.requireSpace);
  return {
    readModel,
    file,
    schemaRevision: prepared.schemaRevision,
    damagedFile,
    shrinkFailure,
    exporter: {
      id: exporterId,
      module: EXPORTER_MODULE,
      args: { ...args },
      mayShareThread: true,
      isProjection: true,
      ...(directory !== undefined && { unsyncedFile: `${file}-wal` }),
      lag: { maxRecords: Infinity, then: 'stop-commands' },
    },
    ...gaps,
    async acceptLoss(partitionId) {
      const progress = await gaps.acceptLoss(partitionId);
      readModel.reach(progress);
      return progress;
    },
    async refreshProgress() {
      for (const progress of await readModel.progress()) readModel.reach(progress);
    },
    progressOf: (partitionId) => readModel.progressOf(partitionId),
    isDamaged: () => isMarkedDamaged(file),
    failure: () => readModel.failure ?? wholeFile.damage,
    watchWriting: (writeFailure) => {
      readModel.watchWriting(writeFailure);
    },
    openImage: () => wholeFile.openImage({ runtime, requireSpace: options.requireSpace }),
    scrub: (pace, progress) => wholeFile.scrub(pace, progress),
    erase: (pace) => wholeFile.erase(pace),
    onIncidents: (listener) => {
      readModel.onIncidents(listener);
    },
    async close() {
      stopPublishing?.();
      await Promise.all([readModel.close(), wholeFile.close()]);
      await remove?.();
    },
  };
}
