/** Opens and starts the read model in one database file, and determines the directories of these files. */
import {
  FilePositionStore,
  partitionRoot,
  requireSpace,
  type BrokerLogger,
  type PartitionDirectories,
} from '@grevy/broker';
import { createDirectory, syncDirectory } from '@grevy/log';
import {
  QueryThreadPool,
  type RequireSpace,
  type RetentionSource,
  startReadModel,
  type StartedReadModel,
} from '@grevy/read-model';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import { join } from 'node:path';
import type { ConfiguredBroker } from '../configuration/broker-options.js';
import type { ReadModelSettings } from '../configuration/read-model-options.js';
import type { ServerExport } from '../postgresql/server-export.js';
import { firstPositionOf } from './known-past.js';

/** The context that all files of a broker's read model share. */
export interface ReadModelContext {
  readonly settings: ReadModelSettings;
  /** Whether operators may move the engine's clock. */
  readonly isClockAdjustable: boolean;
  /** The data directory, or undefined if everything is kept in memory. */
  readonly dataDirectory: string | undefined;
  /** The partitions that this broker starts with, by their ids; they have no directories when everything is kept in memory. */
  readonly partitions: ReadonlyMap<number, PartitionDirectories | undefined>;
  /** The export to PostgreSQL, or undefined if none is configured. */
  readonly postgresql?: ServerExport | undefined;
  /** Checks the free disk space. It is undefined if everything is kept in memory. */
  readonly requireSpace: RequireSpace | undefined;
  /** The masked variables, whose values the server's log hides in the messages of incidents. */
  readonly maskedVariables?: (() => readonly string[]) | undefined;
  readonly retentionSource?: RetentionSource | undefined;
  readonly queryThreads: QueryThreadPool;
  readonly logger: BrokerLogger;
}

interface BrokerSettings {
  readonly dataDirectory: string | undefined;
  readonly broker?: ConfiguredBroker;
  readonly logger: BrokerLogger;
}

export function readModelContext(
  { dataDirectory, broker, logger }: BrokerSettings,
  settings: ReadModelSettings,
  partitions: ReadModelContext['partitions'],
): ReadModelContext {
  return {
    settings,
    isClockAdjustable: broker?.isClockAdjustable === true,
    dataDirectory,
    partitions,
    requireSpace:
      dataDirectory === undefined
        ? undefined
        : spaceCheck(dataDirectory, broker?.diskWatermarks?.processingBytes),
    queryThreads: new QueryThreadPool(),
    logger,
  };
}

/**
 * Returns a check of the free disk space.
 * @param reservedBytes the bytes that must stay free; the commands for a stopped broker reserve none
 */
export function spaceCheck(directory: string, reservedBytes = 0): RequireSpace {
  return (bytes, purpose) => requireSpace({ directory, reservedBytes, bytes, purpose });
}

/**
 * Returns the directory of a read model.
 * @param partitionId the ID of the read model's partition, or undefined for the read model of all partitions
 */
export function readModelDirectory(dataDirectory: string, partitionId?: number): string {
  return join(dataDirectory, 'read-model', String(partitionId ?? ''));
}

/**
 * Opens one file of the read model.
 * @param partitionId the ID of the file's partition, or undefined for the file that has all partitions
 */
export async function startReadModelFile(
  {
    settings,
    isClockAdjustable,
    dataDirectory,
    partitions,
    postgresql,
    queryThreads,
    requireSpace,
    retentionSource,
    logger,
  }: ReadModelContext,
  partitionId?: number,
): Promise<StartedReadModel> {
  const directory = dataDirectory === undefined ? undefined : readModelDirectory(dataDirectory, partitionId);
  if (directory !== undefined) await createDirectory(directory);
  const started = await startReadModel({
    ...settings,
    retentionSource,
    directory,
    partitionIds: partitionId === undefined ? [...partitions.keys()] : [partitionId],
    exportedPosition: (exporterId, id) => exportedPosition(dataDirectory, id, exporterId),
    firstPosition: async (id) => {
      const directories = partitions.get(id);
      return directories && firstPositionOf(directories);
    },
    hasChangeFeed: postgresql !== undefined,
    followsWallClock: !isClockAdjustable,
    queryThreads,
    requireSpace,
    runtime: SYSTEM_RUNTIME,
  });
  // The directory is synced so that the database file's entry survives a crash. The file may be new, or a copy whose original is
  // about to be deleted.
  if (directory !== undefined) await syncDirectory(directory);
  if (started.damagedFile !== undefined) {
    logger.error(
      { file: started.damagedFile },
      `The read model was damaged and has been moved aside to ${started.damagedFile}`,
    );
  }
  if (started.shrinkFailure !== undefined) {
    logger.warn(
      { partitionId },
      `The read model could not be converted to the format that gives disk space back; the next start tries again: ${started.shrinkFailure}`,
    );
  }
  return postgresql?.follow(started, partitionId) ?? started;
}

async function exportedPosition(
  dataDirectory: string | undefined,
  partitionId: number,
  exporterId: string,
): Promise<number | undefined> {
  if (dataDirectory === undefined) return undefined;
  const file = join(partitionRoot(dataDirectory, partitionId), 'exporters.json');
  const positions = await new FilePositionStore(file).load();
  return positions.get(exporterId)?.position;
}
