/** Starts the read model of a server: who writes into it, and who answers from it. */
import { mkdir, mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { ConfigurationShape } from '@grevy/exporter-api';
import type { Runtime } from '@grevy/protocol';
import { hasUnfinishedOperations } from './batch/stored-batch-operations.js';
import { EXPORTER_MODULE } from './exporter/exporter-module.js';
import type { ReadModelExporterArguments } from './exporter/read-model-exporter.js';
import { MAX_RECORDS_BEHIND } from './limits.js';
import type { NewIncidents } from './projection/new-incidents.js';
import { Projection } from './projection/projection.js';
import { restore, type Past } from './restoring/restore.js';
import { isDamage, isMarkedDamaged, markDamaged, moveAside } from './storage/damage.js';
import { identityOf } from './storage/identity.js';
import { openDatabase } from './storage/open-database.js';
import type { ReadModel } from './read-model.js';
import type { Retention } from './retention/remove-expired.js';
import { QueryThread } from './thread/query-thread.js';
import { RemoteReadModel } from './thread/remote-read-model.js';

export interface ReadModelOptions {
  /** Holds `read-model.db`; undefined for one that ends with the process, as an engine without a data directory does. */
  readonly directory: string | undefined;
  /** Default: 30 days after the end. */
  readonly retention?: Retention;
  readonly runtime: Runtime;
}

/** What a read model has missed of a partition. */
export interface Gaps {
  /** Whether records are missing up to the oldest one that the log of a partition still has. */
  lacks(partitionId: number, firstPosition: number): Promise<boolean>;
  /** Fills the gap, before the partition's exporter opens. */
  restore(partitionId: number, past: Past): Promise<void>;
}

export interface StartedReadModel extends Gaps {
  readonly readModel: ReadModel;
  /** Where the former file is now, if it was damaged and had to be replaced. */
  readonly damagedFile: string | undefined;
  /**
   * The exporter that every partition of this node must have, as its configuration names exporters. Its id belongs to the
   * file: if the file was lost, the new one gets the log from its beginning.
   */
  readonly exporter: {
    readonly id: string;
    readonly module: string;
    readonly args: ConfigurationShape;
    /** Partitions take turns at writing the file anyway. */
    readonly mayShareThread: true;
    /** The engine never waits for it: what it misses is restored at the next start. */
    readonly lag: { readonly maxRecords: number; readonly then: 'give-up-exporter' };
  };
  /** Why it cannot be written or read at present; undefined while it works. */
  failure(): string | undefined;
  /** Gives it the state of its exporters, which only the broker knows. While they fail, queries are rejected. */
  watchWriting(writeFailure: () => string | undefined): void;
  /** Copies the file as it is now; the target must not exist. A new read model may begin with it. */
  copyInto(target: string): Promise<void>;
  /** Calls when incidents have come up, a moment later; there is one listener. */
  onIncidents(listener: (incidents: NewIncidents) => void): void;
  /** Stops answering queries. Close the partitions first: their exporters write until then. */
  close(): Promise<void>;
}

/** Name of the file in its directory. */
export const READ_MODEL_FILE = 'read-model.db';

const DAY_MS = 86_400_000;
const DEFAULT_RETENTION: Retention = { afterEndMs: 30 * DAY_MS, ofProcess: {} };

/**
 * Opens the read model, a new one if there is none, and brings an older one to this version.
 * @throws {ReadModelError} when the file belongs to a newer version, or cannot be read
 */
export async function startReadModel(options: ReadModelOptions): Promise<StartedReadModel> {
  const { directory, retention = DEFAULT_RETENTION, runtime } = options;
  if (directory !== undefined) await mkdir(directory, { recursive: true });
  const place = directory ?? (await mkdtemp(join(tmpdir(), 'grevy-read-model-')));
  const file = join(place, READ_MODEL_FILE);
  const { identity, damagedFile, hasUnfinishedOperations } = opened(file, runtime);
  const args: ReadModelExporterArguments = { file, retention };
  const readModel = new RemoteReadModel(file, runtime, hasUnfinishedOperations);
  return {
    readModel,
    damagedFile,
    exporter: {
      id: `read-model-${identity}`,
      module: EXPORTER_MODULE,
      args: { ...args },
      mayShareThread: true,
      lag: { maxRecords: MAX_RECORDS_BEHIND, then: 'give-up-exporter' },
    },
    ...gapsOf(file, runtime),
    failure: () => readModel.failure,
    watchWriting: (writeFailure) => {
      readModel.watchWriting(writeFailure);
    },
    async copyInto(target) {
      // Searches do not wait for it.
      const thread = new QueryThread(file);
      try {
        await thread.ask({ kind: 'copy', target });
      } finally {
        await thread.close();
      }
    },
    onIncidents: (listener) => {
      readModel.onIncidents(listener);
    },
    async close() {
      await readModel.close();
      if (directory === undefined) await rm(place, { recursive: true, force: true });
    },
  };
}

/** Of a file that `startReadModel` has opened, on whichever thread. */
export function gapsOf(file: string, runtime: Runtime): Gaps {
  return {
    lacks: (partitionId, firstPosition) =>
      withProjection(file, partitionId, (projection) => projection.lacks(firstPosition)),
    restore: (partitionId, past) =>
      withProjection(file, partitionId, (projection) => restore(projection, past, runtime.now())),
  };
}

interface OpenedFile {
  readonly identity: number;
  readonly damagedFile: string | undefined;
  readonly hasUnfinishedOperations: boolean;
}

/** Opens the file once: it has an identity then, and this version's tables. */
function opened(file: string, runtime: Runtime): OpenedFile {
  const damagedFile = isMarkedDamaged(file) ? moveAside(file, runtime.now()) : undefined;
  try {
    const database = openDatabase(file);
    try {
      // Looks into every table, as the exporters will.
      new Projection(database, 1);
      const identity = identityOf(database, runtime);
      return { identity, damagedFile, hasUnfinishedOperations: hasUnfinishedOperations(database) };
    } finally {
      database.close();
    }
  } catch (error) {
    if (!isDamage(error)) throw error;
    markDamaged(file);
    return opened(file, runtime);
  }
}

async function withProjection<Result>(
  file: string,
  partitionId: number,
  work: (projection: Projection) => Result | Promise<Result>,
): Promise<Result> {
  const database = openDatabase(file);
  try {
    return await work(new Projection(database, partitionId));
  } finally {
    database.close();
  }
}
