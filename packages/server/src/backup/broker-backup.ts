/**
 * The part of a backup that one broker makes: that of the partitions which it leads.
 *
 * | step | |
 * |---|---|
 * | plan | says in the store that a backup is being made |
 * | begin | copies the newest checkpoints; from now on the logs keep what they have |
 * | copy-read-model | copies the read models, so each is at a position that the backup's log has; repeated until it is done |
 * | hold | the partitions stand still; their logs count up to here |
 * | release | they go on; it fails unless all have stood still until now |
 * | copy | writes documents, logs, checkpoints and read models into the store, in the background |
 * | cancel | ends it at any point; nothing is written into the store afterwards |
 */
import { readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { type Broker, type BrokerLogger, type BackupStore, encodeLog } from '@grevy/broker';
import type { PartitionOperation } from '@grevy/management';
import { missingHistoryOf, READ_MODEL_FILE, type Progress } from '@grevy/read-model';
import type { ObjectStorage } from '@grevy/rest';
import { Housekeeping, SYSTEM_RUNTIME } from '@grevy/runtime';
import { isAddingPartitions } from '@grevy/scaling';
import { createDirectory } from '@grevy/log';
import { fileChunks } from '@grevy/runtime/file-chunks';
import type { BackupStep } from '../cluster/broker-request.js';
import { isDoneInTime } from '../cluster/is-done-in-time.js';
import { BACKUP_SLICE_BYTES } from '../limits.js';
import type { ServerReadModel } from '../read-model/server-read-model.js';
import { writeObject } from './backup-objects.js';
import { archiveOf, DOCUMENTS_ARCHIVE } from './documents-archive.js';
import { equalParts } from './equal-parts.js';
import { abortWrites, type Manifest, readManifests, writeManifest } from './manifest.js';
import { openVerifiedCheckpoint, requireEndOfLog } from './verify-partition.js';

type Partition = Broker['partitions'][number];

export interface BrokerBackupOptions {
  readonly store: BackupStore;
  readonly broker: Pick<Broker, 'partitions' | 'configuration'>;
  /** Undefined when the server keeps none. */
  readonly readModel: Pick<ServerReadModel, 'isOneFile' | 'copyInto' | 'progress'> | undefined;
  /** The built-in storage of documents. */
  readonly documents: ObjectStorage;
  /** A damaged replica lists only the documents that it still has. */
  readonly areDocumentsDamaged?: (() => boolean) | undefined;
  readonly brokerId: number;
  readonly brokerVersion: string;
  readonly partitionsCount: number;
  /** For copies of checkpoints and read models; what is in it is deleted. */
  readonly directory: string;
  readonly logger: BrokerLogger;
}

interface PartitionBackup {
  readonly partition: Partition;
  manifest: Manifest;
  /** Of its read model, when that had been copied. */
  progress?: Progress | undefined;
}

export class BrokerBackup {
  /** The backup that the schedule has started last on this broker. */
  scheduledId: number | undefined;
  #parts: readonly PartitionBackup[] = [];
  #backupId: number | undefined;
  #copyingReadModels: Promise<void> | undefined;
  #copying: Promise<void> | undefined;
  #isCancelled = false;
  /** Whether the store may show a backup of this broker as running although it has ended. */
  #mayHaveInterrupted = true;
  #failingInterrupted: Promise<void> | undefined;

  constructor(private readonly options: BrokerBackupOptions) {}

  /** Marks the backups as failed that ended because the broker was stopped or the store was down. */
  async failInterrupted(): Promise<void> {
    if (!this.#mayHaveInterrupted || this.#backupId !== undefined) return;
    this.#failingInterrupted ??= this.#failAllInProgress()
      .catch((error: unknown) => {
        this.options.logger.warn({ error }, `The backups cannot be read: ${String(error)}`);
      })
      .finally(() => (this.#failingInterrupted = undefined));
    await this.#failingInterrupted;
  }

  async #failAllInProgress(): Promise<void> {
    const { store, brokerId, partitionsCount, logger } = this.options;
    for (const manifest of await readManifests(store, partitionsCount)) {
      if (manifest.brokerId !== brokerId || manifest.state !== 'IN_PROGRESS') continue;
      await abortWrites(store, manifest, logger);
      await this.#write(manifest, {
        state: 'FAILED',
        failureReason: 'the broker was stopped during the backup, or could not reach the store',
      });
    }
    this.#mayHaveInterrupted = false;
  }

  /** @returns the partitions for which the step is done */
  async carryOut(step: BackupStep, backupId: number): Promise<readonly number[]> {
    if (step === 'plan') await this.#plan(backupId);
    else if (this.#backupId !== backupId) {
      if (step === 'copy-read-model') throw new Error(`Backup ${backupId} was cancelled.`);
      return [];
    }
    switch (step) {
      case 'plan':
        break;
      case 'begin':
        await this.#each(async ({ partition }) => {
          const directory = this.#copyOf(partition);
          await rm(directory, { recursive: true, force: true });
          await createDirectory(directory);
          await partition.operate({ kind: 'begin-backup', directory });
        });
        break;
      case 'copy-read-model':
        this.#copyingReadModels ??= this.#copyReadModels();
        if (!(await isDoneInTime(this.#copyingReadModels, SYSTEM_RUNTIME))) return [];
        break;
      case 'hold':
        await this.#each(async (part) => {
          await part.partition.operate({ kind: 'hold-for-backup' });
          part.manifest = { ...part.manifest, checkpointPosition: part.partition.status.confirmedPosition };
        });
        break;
      case 'release':
        await this.#operate({ kind: 'release-from-backup' });
        await this.#failIfScaled();
        break;
      case 'copy':
        this.#copying = this.#copy();
        break;
      case 'cancel':
        await this.#cancel();
    }
    return this.#parts.map(({ partition }) => partition.partitionId);
  }

  async #plan(backupId: number): Promise<void> {
    if (this.#backupId !== undefined) throw new Error(`Backup ${this.#backupId} is still in progress.`);
    const { broker, brokerId, brokerVersion, partitionsCount } = this.options;
    const { current } = broker.configuration;
    if (isAddingPartitions(current)) throw new Error('Partitions are being added.');
    const { routing } = current;
    const ofScaled = routing.messagePartitionCount < partitionsCount ? { routing } : {};
    this.#backupId = backupId;
    // It would take the new backup for an interrupted one.
    await this.#failingInterrupted;
    const createdAt = nowText();
    const origin = backupId === this.scheduledId ? ({ isScheduled: true } as const) : {};
    this.#parts = broker.partitions
      .filter(({ status }) => status.isFollower !== true)
      .map((partition) => {
        const { partitionId } = partition;
        const common = { partitionId, backupId, brokerId, brokerVersion, partitionsCount, createdAt };
        return {
          partition,
          manifest: { ...common, ...ofScaled, ...origin, state: 'IN_PROGRESS', snapshotFiles: [] },
        };
      });
    await this.#each((part) => this.#note(part, {}));
  }

  /** The state of the first partition would count on partitions that the backup does not have, or not whole. */
  async #failIfScaled(): Promise<void> {
    const { current } = this.options.broker.configuration;
    const isUnchanged = this.#parts.every(
      ({ manifest }) => manifest.partitionsCount === current.partitions.length,
    );
    if (isUnchanged && !isAddingPartitions(current)) return;
    await this.#each((part) => this.#fail(part, 'partitions that were added meanwhile'));
    throw new Error('Partitions were added meanwhile.');
  }

  async #copyReadModels(): Promise<void> {
    const { readModel } = this.options;
    if (readModel === undefined) return;
    for (const part of readModel.isOneFile ? this.#parts.slice(0, 1) : this.#parts) {
      const { partition } = part;
      try {
        await readModel.copyInto(partition.partitionId, join(this.#copyOf(partition), READ_MODEL_FILE));
      } catch (error) {
        await this.#fail(part, `its read model, which cannot be copied: ${String(error)}`);
        throw error;
      }
      part.manifest = {
        ...part.manifest,
        readModel: readModel.isOneFile ? 'all-partitions' : 'this-partition',
      };
    }
    const progress = await readModel.progress();
    for (const part of this.#parts) {
      const { partitionId } = part.partition;
      const untouched = { partitionId, position: 0, recordTimeMs: 0, completeSinceMs: undefined };
      part.progress = progress.find((each) => each.partitionId === partitionId) ?? untouched;
    }
  }

  async #copy(): Promise<void> {
    for (const part of this.#parts) {
      try {
        if (part.partition.partitionId === 1) await this.#copyDocuments(part);
        await this.#copyPartition(part);
      } catch (error) {
        const { partitionId } = part.partition;
        this.options.logger.error(
          { error, partitionId },
          `The backup of partition ${partitionId} has failed`,
        );
        await this.#fail(part, String(error));
        await abortWrites(this.options.store, part.manifest, this.options.logger);
      }
    }
    await this.#end();
  }

  /** It comes after the logs were cut, so a document that they refer to has been uploaded by now. */
  async #copyDocuments(part: PartitionBackup): Promise<void> {
    const { documents, areDocumentsDamaged } = this.options;
    const keys = await documents.list('entries');
    if (areDocumentsDamaged?.() === true)
      throw new Error(
        "The replica of the documents is damaged, so some may be missing. See the broker's log.",
      );
    if (keys.length === 0) return;
    await this.#upload(part, DOCUMENTS_ARCHIVE, archiveOf(documents, keys));
    part.manifest = { ...part.manifest, hasDocuments: true };
  }

  async #copyPartition(part: PartitionBackup): Promise<void> {
    const { partition, manifest } = part;
    const directory = this.#copyOf(partition);
    const upload = (file: string, object: string) =>
      this.#upload(part, object, fileChunks(join(directory, file), BACKUP_SLICE_BYTES));
    const snapshotFiles = (await readdir(directory)).filter((file) => !file.startsWith(READ_MODEL_FILE));
    for (const file of snapshotFiles) await upload(file, `snapshot/${file}`);
    if (manifest.readModel !== undefined) await upload(READ_MODEL_FILE, READ_MODEL_FILE);
    let firstPosition: number | undefined;
    let lastPosition = manifest.checkpointPosition ?? 0;
    const batches = async function* () {
      for await (const batch of partition.readLog(manifest.checkpointPosition ?? 0)) {
        firstPosition ??= batch.firstPosition;
        lastPosition = batch.lastPosition;
        yield batch;
      }
    };
    await this.#upload(part, 'log', encodeLog(batches()));
    // Without records, the checkpoint has everything.
    firstPosition ??= lastPosition + 1;
    requireEndOfLog(manifest, lastPosition);
    await (await openVerifiedCheckpoint({ ...manifest, snapshotFiles, firstPosition }, directory)).close();
    const history = part.progress && { missingHistory: missingInBackup(part.progress, firstPosition) };
    await this.#note(part, { state: 'COMPLETED', snapshotFiles, firstPosition, ...history });
  }

  async #upload(part: PartitionBackup, object: string, bytes: AsyncIterable<Uint8Array>): Promise<void> {
    const slices = inSlices(this.#untilCancelled(bytes));
    part.manifest = await writeObject(this.options.store, part.manifest, object, slices);
  }

  async *#untilCancelled(bytes: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
    for await (const piece of bytes) {
      if (this.#isCancelled) throw new Error('The backup was cancelled.');
      yield piece;
    }
  }

  async #cancel(): Promise<void> {
    if (this.#copying !== undefined) {
      // A copy that went on would bring back a backup that is being deleted.
      this.#isCancelled = true;
      return this.#copying;
    }
    // It writes into the directory that is about to be removed.
    await this.#copyingReadModels?.catch(() => undefined);
    await this.#each(async (part) => {
      await part.partition.operate({ kind: 'release-from-backup' }).catch(() => undefined);
      if (part.manifest.state === 'IN_PROGRESS') await this.#fail(part, 'a partition did not take part');
    });
    await this.#end();
  }

  async #end(): Promise<void> {
    await this.#each(async ({ partition }) => {
      await partition.operate({ kind: 'end-backup' }).catch(() => undefined);
      await rm(this.#copyOf(partition), { recursive: true, force: true });
    });
    this.#parts = [];
    this.#backupId = this.#copyingReadModels = this.#copying = undefined;
    this.#isCancelled = false;
  }

  async #fail(part: PartitionBackup, failureReason: string): Promise<void> {
    await this.#note(part, { state: 'FAILED', failureReason }).catch(() => {
      this.#mayHaveInterrupted = true;
    });
  }

  async #note(part: PartitionBackup, change: Partial<Manifest>): Promise<void> {
    part.manifest = await this.#write(part.manifest, change);
  }

  async #write(manifest: Manifest, change: Partial<Manifest>): Promise<Manifest> {
    const changed = { ...manifest, ...change, lastUpdatedAt: nowText() };
    await writeManifest(this.options.store, changed);
    return changed;
  }

  #copyOf({ partitionId }: Partition): string {
    return join(this.options.directory, String(partitionId));
  }

  async #operate(operation: PartitionOperation): Promise<void> {
    await this.#each(({ partition }) => partition.operate(operation));
  }

  async #each(work: (part: PartitionBackup) => Promise<void>): Promise<void> {
    await Promise.all(this.#parts.map(work));
  }
}

async function* inSlices(stream: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  const pace = Housekeeping.of(SYSTEM_RUNTIME).pace('backup');
  for await (const { bytes } of equalParts(stream, BACKUP_SLICE_BYTES)) {
    yield bytes;
    await pace({ copiedBytes: bytes.length });
  }
}

/** A read model whose exporter was given up also lacks what the log has dropped since. */
function missingInBackup(progress: Progress, firstPosition: number) {
  const { position: fromPosition, recordTimeMs: fromMs, gaps = [] } = progress;
  if (firstPosition <= fromPosition + 1) return missingHistoryOf([progress]);
  const until = { untilPosition: firstPosition - 1, untilMs: SYSTEM_RUNTIME.now() };
  return missingHistoryOf([
    { ...progress, gaps: [...gaps, { fromPosition, fromMs, ...until, isAccepted: false }] },
  ]);
}

function nowText(): string {
  return new Date(SYSTEM_RUNTIME.now()).toISOString();
}
