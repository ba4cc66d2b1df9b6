/** Writes the objects of one partition's backup into the store, after the backup's cut has been taken. */
import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { type BackupStore, type Broker, encodeLog, type ReportProgress } from '@grevy/broker';
import type { LogBatch } from '@grevy/log';
import { missingHistoryOf, READ_MODEL_FILE, type Progress, type ReadModelImage } from '@grevy/read-model';
import type { ObjectStorage } from '@grevy/rest';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import { fileChunks } from '@grevy/runtime/file-chunks';
import { BACKUP_SLICE_BYTES } from '../limits.js';
import { writeObject } from './backup-objects.js';
import { inSlices } from './backup-slices.js';
import type { BackupSpace } from './backup-space.js';
import { startDocumentList } from './chain/chain-documents.js';
import { digestOfBatch } from './chain/pieces.js';
import { archiveOf, DOCUMENTS_ARCHIVE } from './documents-archive.js';
import type { Manifest } from './manifest.js';
import { requireEndOfLog, verifyCheckpoint } from './verify-partition.js';

export interface UploadOptions {
  readonly store: BackupStore;
  /** The built-in storage of documents. */
  readonly documents: ObjectStorage;
  /** Returns whether this replica of the documents is damaged, in which case it lists only the documents that it still has. */
  readonly areDocumentsDamaged?: (() => boolean) | undefined;
  /** Returns whether continuous backups are on, so that a chain may follow the backup. */
  readonly isContinuous?: (() => boolean) | undefined;
  readonly space: BackupSpace;
}

export interface PartitionBackup {
  readonly partition: Broker['partitions'][number];
  /** The directory with the copy of the partition's checkpoint. */
  readonly directory: string;
  manifest: Manifest;
  image?: ReadModelImage;
  /** The progress of the upload. The total grows with the log and the documents, whose sizes are not known in advance. */
  readonly uploaded: { doneBytes: number; totalBytes: number };
  report?: ReportProgress;
  /** The read model's progress at the time when its point-in-time view was opened for the backup. */
  progress?: Progress | undefined;
}

interface UploadControl {
  isCancelled(): boolean;
  /** Is awaited after each slice. */
  progressed(): Promise<void>;
}

export class PartitionUpload {
  constructor(
    private readonly part: PartitionBackup,
    private readonly options: UploadOptions,
    private readonly control: UploadControl,
  ) {}

  /** Uploads all objects, and returns the changes that complete the manifest. */
  async run(): Promise<Partial<Manifest>> {
    if (this.part.partition.partitionId === 1) await this.#copyDocuments();
    return this.#copyPartition();
  }

  /**
   * Uploads the documents into the backup. They are listed after the backup's barrier, so the list includes every document that
   * the backed-up logs refer to.
   */
  async #copyDocuments(): Promise<void> {
    const { part } = this;
    const { store, documents, areDocumentsDamaged, isContinuous } = this.options;
    const keys = await documents.list('entries');
    if (areDocumentsDamaged?.() === true)
      throw new Error(
        "The replica of the documents is damaged, so some may be missing. See the broker's log.",
      );
    if (keys.length === 0) return;
    const uploads = new Set<string>();
    await this.#upload(DOCUMENTS_ARCHIVE, addedToTotal(part, archiveOf(documents, keys, uploads)));
    const { cut } = part.manifest;
    const documentList =
      isContinuous?.() === true ? await startDocumentList(store, part.manifest, uploads) : undefined;
    part.manifest = { ...part.manifest, hasDocuments: true, cut: cut && { ...cut, documentList } };
  }

  async #copyPartition(): Promise<Partial<Manifest>> {
    const { part } = this;
    const { partition, manifest, image, directory } = part;
    // The read model is uploaded first, so that its point-in-time view can be closed early. While the view is open, it keeps a
    // copy of every database page that changes, and so takes more and more disk space.
    if (image !== undefined)
      await this.#upload(READ_MODEL_FILE, piecesOf(image)).finally(() => image.close());
    const snapshotFiles = await readdir(directory);
    for (const file of snapshotFiles)
      await this.#upload(`snapshot/${file}`, fileChunks(join(directory, file), BACKUP_SLICE_BYTES));
    let firstPosition: number | undefined;
    let lastBatch: LogBatch | undefined;
    const batches = async function* () {
      for await (const batch of partition.readLog(manifest.checkpointPosition ?? 0)) {
        firstPosition ??= batch.firstPosition;
        lastBatch = batch;
        yield batch;
      }
    };
    await this.#upload('log', addedToTotal(part, encodeLog(batches())));
    const lastPosition = lastBatch?.lastPosition ?? manifest.checkpointPosition ?? 0;
    // If the log has no records, the checkpoint contains the whole state.
    firstPosition ??= lastPosition + 1;
    requireEndOfLog(manifest, lastPosition);
    await verifyCheckpoint({ ...manifest, snapshotFiles, firstPosition }, directory);
    const history = part.progress && { missingHistory: missingInBackup(part.progress, firstPosition) };
    return {
      state: 'COMPLETED',
      snapshotFiles,
      firstPosition,
      cut: manifest.cut && { ...manifest.cut, lastBatch: lastBatch && digestOfBatch(lastBatch) },
      progress: part.uploaded,
      ...history,
    };
  }

  async #upload(object: string, bytes: AsyncIterable<Uint8Array>): Promise<void> {
    const { part } = this;
    const slices = this.#metered(inSlices(this.#untilCancelled(bytes)));
    part.manifest = await writeObject(this.options.store, part.manifest, object, slices);
  }

  async *#untilCancelled(bytes: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
    for await (const piece of bytes) {
      if (this.control.isCancelled()) throw new Error('The backup was cancelled.');
      yield piece;
    }
  }

  async *#metered(slices: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
    const { uploaded, report } = this.part;
    for await (const slice of slices) {
      await this.options.space.requireInStore(slice.length);
      yield slice;
      uploaded.doneBytes += slice.length;
      report?.(uploaded.doneBytes, uploaded.totalBytes);
      await this.control.progressed();
    }
  }
}

async function* piecesOf(image: ReadModelImage): AsyncGenerator<Uint8Array> {
  for (let offset = 0; offset < image.byteLength; offset += BACKUP_SLICE_BYTES)
    yield await image.read(offset, BACKUP_SLICE_BYTES);
}

async function* addedToTotal(
  { uploaded }: PartitionBackup,
  bytes: AsyncIterable<Uint8Array>,
): AsyncGenerator<Uint8Array> {
  for await (const piece of bytes) {
    uploaded.totalBytes += piece.length;
    yield piece;
  }
}

/**
 * Returns the periods of history that the backup lacks. They include any records that were deleted from the log before the read
 * model had processed them.
 */
function missingInBackup(progress: Progress, firstPosition: number) {
  const { position: fromPosition, recordTimeMs: fromMs, gaps = [] } = progress;
  if (firstPosition <= fromPosition + 1) return missingHistoryOf([progress]);
  const until = { untilPosition: firstPosition - 1, untilMs: SYSTEM_RUNTIME.now() };
  return missingHistoryOf([
    { ...progress, gaps: [...gaps, { fromPosition, fromMs, ...until, isAccepted: false }] },
  ]);
}
