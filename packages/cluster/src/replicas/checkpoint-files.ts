/**
 * The directories in which a replica keeps its checkpoint.
 *
 *     state/             the current checkpoint
 *     state.arriving/    a snapshot that is being downloaded, in a file with its id
 *     state.replaced/    the previous checkpoint, while the snapshot replaces it
 *     state.leaving/     a copy that is being uploaded as a snapshot
 *     state.damaged/     the last checkpoint that was found damaged
 *
 * Invariant: after a crash, `state/` has the previous checkpoint or the complete snapshot, or is missing. If it is missing, the
 * next start downloads the snapshot again.
 */
import { type DiskWatermarks, nextWatermark, requireSpace } from '@grevy/broker';
import { syncDirectory } from '@grevy/log';
import { CheckpointCorruptionError, CheckpointStore, DATA_FILE, verifyCopy } from '@grevy/store';
import { existsSync, renameSync, rmSync } from 'node:fs';
import { mkdir, open, rename, rm, stat, utimes } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { fileChunks } from '@grevy/runtime/file-chunks';
import { SNAPSHOT_CHUNK_BYTES, SNAPSHOT_SPACE_CHECK_BYTES } from '../limits.js';
import { SnapshotChecksumError, type SnapshotContent } from '../snapshots/snapshot-store.js';
import type { CheckpointCopy, DownloadOptions, ReplicaDisk } from './replica-disk.js';

export class CheckpointFiles implements ReplicaDisk {
  #checkpoints: CheckpointStore;
  /** Settles when all running copies of the checkpoint have ended. */
  #copying: Promise<unknown> = Promise.resolve();

  /**
   * Opens the checkpoint in a directory.
   * @param onQuarantine if given, a damaged checkpoint is moved aside and reported to it. Pass it only if other replicas have the
   * state.
   * @throws if the checkpoint is damaged and `onQuarantine` is not given
   */
  constructor(
    private readonly directory: string,
    private readonly onQuarantine?: (damage: Error, keptAs: string) => void,
    private readonly watermarks?: DiskWatermarks,
  ) {
    // A copy that a killed broker has left is removed, because it would take the space that the next snapshot needs.
    rmSync(`${directory}.leaving`, { recursive: true, force: true });
    try {
      this.#checkpoints = CheckpointStore.open(directory);
    } catch (error) {
      if (!(error instanceof CheckpointCorruptionError)) throw error;
      this.#checkpoints = this.#startEmpty(error);
    }
  }

  get checkpoints(): CheckpointStore {
    return this.#checkpoints;
  }

  async requireSpace(bytes: number): Promise<void> {
    const { directory, watermarks } = this;
    // The snapshot must not take the free disk space below a watermark. Normally that is the watermark at which processing stops.
    // If the space is already below it, the lower watermark applies, because the broker may need this snapshot to compact its log
    // and recover.
    const reservedBytes = watermarks === undefined ? 0 : await nextWatermark(directory, watermarks);
    await requireSpace({ directory, bytes, reservedBytes, purpose: 'a snapshot' });
  }

  async copy(): Promise<CheckpointCopy | undefined> {
    if (this.#checkpoints.position === 0) return undefined;
    const leaving = `${this.directory}.leaving`;
    const remove = () => rm(leaving, { recursive: true, force: true });
    await remove();
    try {
      await this.copyInto(leaving);
      await verifyCopy(leaving);
    } catch (error) {
      await remove();
      throw error;
    }
    const file = join(leaving, DATA_FILE);
    return {
      byteLength: (await stat(file)).size,
      read: () => fileChunks(file, SNAPSHOT_CHUNK_BYTES),
      remove,
    };
  }

  async copyInto(directory: string): Promise<void> {
    const copying = this.#checkpoints.backup(directory);
    this.#copying = Promise.allSettled([this.#copying, copying]);
    await copying;
  }

  async replace(snapshot: SnapshotContent, options: DownloadOptions = {}): Promise<void> {
    const arriving = `${this.directory}.arriving`;
    const replaced = `${this.directory}.replaced`;
    const partial = join(arriving, `${snapshot.id}.partial`);
    if (!existsSync(partial)) await rm(arriving, { recursive: true, force: true });
    await rm(replaced, { recursive: true, force: true });
    await mkdir(arriving, { recursive: true });
    await this.#download(snapshot, partial, options);
    await rename(partial, join(arriving, DATA_FILE));
    await syncDirectory(arriving);
    await this.close();
    try {
      await rename(this.directory, replaced);
      await rename(arriving, this.directory);
      await syncDirectory(dirname(this.directory));
    } finally {
      this.#checkpoints = CheckpointStore.open(this.directory);
    }
    await rm(replaced, { recursive: true, force: true });
  }

  /** Downloads a snapshot to `path`. If an interrupted download has left a file there, it continues that file. */
  async #download(
    snapshot: SnapshotContent,
    path: string,
    { stopped, onProgress }: DownloadOptions,
  ): Promise<void> {
    const file = await open(path, 'a');
    try {
      const { size, atime, mtime } = await file.stat();
      // Update the directory's change time, so that an erasure pass does not take this download for an abandoned copy.
      await utimes(dirname(path), atime, mtime);
      let [doneBytes, checkedBytes] = [size, size];
      await this.requireSpace(snapshot.byteLength - doneBytes);
      onProgress?.(doneBytes);
      for await (const piece of snapshot.read(fileChunks(path, SNAPSHOT_CHUNK_BYTES), stopped)) {
        await file.appendFile(piece);
        doneBytes += piece.length;
        onProgress?.(doneBytes);
        if (doneBytes - checkedBytes < SNAPSHOT_SPACE_CHECK_BYTES) continue;
        checkedBytes = doneBytes;
        // The file is synced in steps, because one sync of gigabytes at the end would delay the syncs of the logs on this disk.
        await file.datasync();
        await this.requireSpace(snapshot.byteLength - doneBytes);
      }
      await file.sync();
    } catch (error) {
      if (error instanceof SnapshotChecksumError) await rm(path);
      throw error;
    } finally {
      await file.close();
    }
  }

  async quarantine(damage: Error): Promise<void> {
    await this.close();
    this.#checkpoints = this.#startEmpty(damage);
  }

  #startEmpty(damage: Error): CheckpointStore {
    if (this.onQuarantine === undefined) throw damage;
    const keptAs = `${this.directory}.damaged`;
    rmSync(keptAs, { recursive: true, force: true });
    renameSync(this.directory, keptAs);
    this.onQuarantine(damage, keptAs);
    return CheckpointStore.open(this.directory);
  }

  async close(): Promise<void> {
    await this.#copying;
    await this.#checkpoints.close();
  }
}
