/**
 * The part of a backup that one broker makes: that of the partitions which it leads.
 *
 * | step | |
 * |---|---|
 * | plan | says in the store that a backup is being made |
 * | begin | starts to copy the newest checkpoints; from now on the logs are not compacted |
 * | copy-read-model | waits for those copies, and opens images of the read models; repeated until it is done |
 * | hold | the partitions pause; the backup has their logs up to here, so it has the position of each image |
 * | release | the partitions resume; the step fails unless all were paused until now |
 * | copy | writes documents, logs, checkpoints and read models into the store, in the background |
 * | cancel | ends it at any point; nothing is written into the store afterwards |
 */
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import type { Broker, BrokerLogger, Transfers } from '@grevy/broker';
import type { PartitionOperation } from '@grevy/management';
import type { Timer } from '@grevy/protocol';
import { messageOf } from '@grevy/protocol/message-of';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import { isAddingPartitions } from '@grevy/scaling';
import { createDirectory } from '@grevy/log';
import { DATA_FILE } from '@grevy/store';
import type { BackupStep } from '../cluster/broker-request.js';
import { isDoneInTime } from '../cluster/is-done-in-time.js';
import { fileBytes } from '../file-bytes.js';
import { ABANDONED_BACKUP_MS, BACKUP_PROGRESS_PERIOD_MS } from '../limits.js';
import type { ServerReadModel } from '../read-model/server-read-model.js';
import { abortWrites, exportersOf, type Manifest, readManifests, writeManifest } from './manifest.js';
import { type PartitionBackup, PartitionUpload, type UploadOptions } from './partition-upload.js';

export interface BrokerBackupOptions extends UploadOptions {
  readonly broker: Pick<Broker, 'partitions' | 'configuration'>;
  /** The read model, or undefined if the server has none. */
  readonly readModel: Pick<ServerReadModel, 'isOneFile' | 'openImage' | 'progress'> | undefined;
  readonly brokerId: number;
  readonly brokerVersion: string;
  readonly partitionsCount: number;
  /** The directory for temporary copies of checkpoints. Its contents are deleted. */
  readonly directory: string;
  /** Is called when this broker's part of a backup has ended, whether or not it is complete. */
  readonly onEnd?: () => void;
  readonly transfers: Transfers;
  readonly logger: BrokerLogger;
}

/** A broker takes one full backup at a time, so all of them use the same barrier. */
const BARRIER = { barrierId: 'full-backup' } as const;

export class BrokerBackup {
  /** The ID of the last backup that the schedule has started on this broker. */
  scheduledId: number | undefined;
  #parts: readonly PartitionBackup[] = [];
  #backupId: number | undefined;
  #copyingStates: Promise<void> | undefined;
  #openingImages: Promise<void> | undefined;
  #copying: Promise<void> | undefined;
  #ending: Promise<void> | undefined;
  #isCancelled = false;
  #nextProgressMs = 0;
  #abandonment: Timer | undefined;
  #isClosed = false;
  /** Whether the store may show a backup of this broker as running although it has ended. */
  #mayHaveInterrupted = true;
  #failingInterrupted: Promise<void> | undefined;

  constructor(private readonly options: BrokerBackupOptions) {}

  /** Marks as failed the backups that were interrupted because the broker was stopped or the store was down. */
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

  /**
   * Carries out one step of a backup for the partitions that this broker leads.
   * @returns the partitions for which the step is done
   */
  async carryOut(step: BackupStep, backupId: number): Promise<readonly number[]> {
    try {
      return await this.#carryOut(step, backupId);
    } finally {
      if (backupId === this.#backupId) this.#awaitNextStep();
    }
  }

  close(): void {
    this.#isClosed = true;
    this.#abandonment?.cancel();
  }

  /** Cancels the backup if its coordinator is lost. It would otherwise keep the log and block all later backups for good. */
  #awaitNextStep(): void {
    this.#abandonment?.cancel();
    if (this.#copying !== undefined || this.#isCancelled || this.#isClosed) return;
    this.#abandonment = SYSTEM_RUNTIME.after(
      ABANDONED_BACKUP_MS,
      () => void this.#cancel().catch(() => undefined),
    );
  }

  async #carryOut(step: BackupStep, backupId: number): Promise<readonly number[]> {
    if (step === 'plan') await this.#plan(backupId);
    else if (this.#backupId !== backupId || (this.#isCancelled && step !== 'cancel')) {
      if (step === 'copy-read-model') throw new Error(`Backup ${backupId} was cancelled.`);
      return [];
    }
    switch (step) {
      case 'plan':
        break;
      case 'begin':
        // The checkpoints are copied in the background, and a failure is ignored here. The next step, `copy-read-model`, waits
        // for the copies and reports any failure. The waiting belongs there, because the coordinator repeats only that step until
        // it is done.
        (this.#copyingStates ??= this.#copyStates()).catch(() => undefined);
        break;
      case 'copy-read-model':
        this.#openingImages ??= this.#openImages();
        if (!(await isDoneInTime(this.#openingImages, SYSTEM_RUNTIME))) return [];
        break;
      case 'hold':
        await this.#each(async (part) => {
          await part.partition.operate({ kind: 'hold-for-backup', ...BARRIER });
          const { status } = part.partition;
          const cut = {
            atMs: SYSTEM_RUNTIME.now(),
            restoreId: this.options.broker.configuration.current.restore?.id,
          };
          part.manifest = {
            ...part.manifest,
            checkpointPosition: status.confirmedPosition,
            exporters: exportersOf(status),
            cut,
          };
        });
        break;
      case 'release':
        await this.#operate({ kind: 'release-from-backup', ...BARRIER });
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
    // Wait for `failInterrupted`, which would otherwise mistake the new backup for an interrupted one.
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
          directory: join(this.options.directory, String(partitionId)),
          uploaded: { doneBytes: 0, totalBytes: 0 },
          manifest: { ...common, ...ofScaled, ...origin, state: 'IN_PROGRESS', snapshotFiles: [] },
        };
      });
    await this.#each((part) => this.#note(part, {}));
  }

  /**
   * Fails the backup if partitions were added meanwhile, because the first partition's state would refer to partitions that the
   * backup lacks.
   */
  async #failIfScaled(): Promise<void> {
    const { current } = this.options.broker.configuration;
    const isUnchanged = this.#parts.every(
      ({ manifest }) => manifest.partitionsCount === current.partitions.length,
    );
    if (isUnchanged && !isAddingPartitions(current)) return;
    await this.#each((part) => this.#fail(part, 'partitions that were added meanwhile'));
    throw new Error('Partitions were added meanwhile.');
  }

  async #copyStates(): Promise<void> {
    try {
      await this.#each(({ directory }) => rm(directory, { recursive: true, force: true }));
      await this.options.space.requireForBackup(this.#parts.map(({ partition }) => partition.partitionId));
      const copies = this.#parts.map((part) => this.#tracked(part, () => this.#copyState(part)));
      // Wait until all copy operations have ended before a failure is thrown, because the cleanup after a failure removes their
      // directories.
      await Promise.allSettled(copies);
      await Promise.all(copies);
    } catch (error) {
      await this.#each((part) => this.#fail(part, `its state, which cannot be copied: ${messageOf(error)}`));
      throw error;
    }
  }

  async #copyState({ partition, directory, uploaded, report }: PartitionBackup): Promise<void> {
    const copiedBytes = () => fileBytes(join(directory, DATA_FILE));
    await createDirectory(directory);
    const copying = partition.operate({ kind: 'begin-backup', directory });
    while (!(await isDoneInTime(copying, SYSTEM_RUNTIME, BACKUP_PROGRESS_PERIOD_MS)))
      report?.(copiedBytes(), this.options.space.stateBytes(partition.partitionId));
    uploaded.totalBytes += copiedBytes();
  }

  async #openImages(): Promise<void> {
    await this.#copyingStates;
    const { readModel } = this.options;
    if (readModel === undefined) return;
    for (const part of readModel.isOneFile ? this.#parts.slice(0, 1) : this.#parts) {
      const { partition } = part;
      try {
        part.image = await readModel.openImage(partition.partitionId);
        part.uploaded.totalBytes += part.image.byteLength;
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
    this.#nextProgressMs = SYSTEM_RUNTIME.monotonicMs() + BACKUP_PROGRESS_PERIOD_MS;
    const control = { isCancelled: () => this.#isCancelled, progressed: () => this.#storeProgress() };
    for (const part of this.#parts) {
      try {
        await this.#tracked(part, async () =>
          this.#note(part, await new PartitionUpload(part, this.options, control).run()),
        );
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

  /** Writes the upload progress into the manifests, so that any broker can report the progress of the whole cluster. */
  async #storeProgress(): Promise<void> {
    if (SYSTEM_RUNTIME.monotonicMs() < this.#nextProgressMs) return;
    await this.#each(async (part) => {
      const { state, progress } = part.manifest;
      if (state !== 'IN_PROGRESS' || progress?.doneBytes === part.uploaded.doneBytes) return;
      // A failure is ignored here, because the upload itself fails if the store stays unreachable.
      await this.#note(part, { progress: { ...part.uploaded } }).catch(() => undefined);
    });
    this.#nextProgressMs = SYSTEM_RUNTIME.monotonicMs() + BACKUP_PROGRESS_PERIOD_MS;
  }

  #tracked(part: PartitionBackup, work: () => Promise<void>): Promise<void> {
    return this.options.transfers.track(
      { partitionId: part.partition.partitionId, kind: 'BACKUP' },
      (report) => {
        part.report = report;
        return work();
      },
    );
  }

  async #cancel(): Promise<void> {
    // Running copies must stop, or they would recreate a backup that is being deleted.
    this.#isCancelled = true;
    if (this.#copying !== undefined) {
      await this.#each(async ({ image }) => image?.close());
      return this.#copying;
    }
    await this.#each(async (part) => {
      await part.partition.operate({ kind: 'release-from-backup', ...BARRIER }).catch(() => undefined);
      await this.#fail(part, 'a partition did not take part');
    });
    // The cleanup must wait for the copying of checkpoints, which cannot be interrupted. If that takes too long, this request
    // returns, and the cleanup follows in the background.
    this.#ending ??= Promise.allSettled([this.#copyingStates, this.#openingImages]).then(() => this.#end());
    await isDoneInTime(this.#ending, SYSTEM_RUNTIME);
  }

  async #end(): Promise<void> {
    this.#abandonment?.cancel();
    await this.#each(async ({ partition, directory, image }) => {
      await image?.close();
      await partition.operate({ kind: 'end-backup' }).catch(() => undefined);
      await rm(directory, { recursive: true, force: true });
    });
    this.#parts = [];
    this.#backupId = this.#copyingStates = this.#openingImages = this.#copying = this.#ending = undefined;
    this.#isCancelled = false;
    this.options.onEnd?.();
  }

  /** Marks a partition's backup as failed. If it has failed already, the first reason is kept. */
  async #fail(part: PartitionBackup, failureReason: string): Promise<void> {
    if (part.manifest.state !== 'IN_PROGRESS') return;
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

  async #operate(operation: PartitionOperation): Promise<void> {
    await this.#each(({ partition }) => partition.operate(operation));
  }

  async #each(work: (part: PartitionBackup) => Promise<void>): Promise<void> {
    await Promise.all(this.#parts.map(work));
  }
}

function nowText(): string {
  return new Date(SYSTEM_RUNTIME.now()).toISOString();
}
