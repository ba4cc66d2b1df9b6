/**
 * The directories in which a replica keeps its checkpoint.
 *
 *     state/             the current checkpoint
 *     state.arriving/    a snapshot that is being downloaded
 *     state.replaced/    the previous checkpoint, while the snapshot replaces it
 *     state.leaving/     a copy that is being uploaded as a snapshot
 *     state.damaged/     the last checkpoint that was found damaged
 *
 * Invariant: after a crash, `state/` has the previous checkpoint or the complete snapshot, or is missing. If it is missing, the
 * next start downloads the snapshot again.
 */
import { syncDirectory } from '@grevy/log';
import { CheckpointCorruptionError, CheckpointStore, DATA_FILE, verifyCopy } from '@grevy/store';
import { createWriteStream, renameSync, rmSync } from 'node:fs';
import { mkdir, rename, rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { fileChunks } from '@grevy/runtime/file-chunks';
import { SNAPSHOT_CHUNK_BYTES } from '../limits.js';
import type { CheckpointCopy, ReplicaDisk } from './replica-disk.js';

export class CheckpointFiles implements ReplicaDisk {
  #checkpoints: CheckpointStore;
  /** Settles when all running copies of the checkpoint have ended. */
  #copying: Promise<unknown> = Promise.resolve();

  /**
   * @param onQuarantine allows a damaged checkpoint to be moved aside; pass it only if other replicas have the state
   * @throws when the checkpoint is damaged, and may not be moved aside
   */
  constructor(
    private readonly directory: string,
    private readonly onQuarantine?: (damage: Error, keptAs: string) => void,
  ) {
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

  async copy(): Promise<CheckpointCopy | undefined> {
    if (this.#checkpoints.position === 0) return undefined;
    const leaving = `${this.directory}.leaving`;
    const remove = () => rm(leaving, { recursive: true, force: true });
    await remove();
    await this.copyInto(leaving);
    await verifyCopy(leaving);
    const read = () => fileChunks(join(leaving, DATA_FILE), SNAPSHOT_CHUNK_BYTES);
    return { read, remove };
  }

  async copyInto(directory: string): Promise<void> {
    const copying = this.#checkpoints.backup(directory);
    this.#copying = Promise.allSettled([this.#copying, copying]);
    await copying;
  }

  async replace(copy: AsyncIterable<Uint8Array>): Promise<void> {
    const arriving = `${this.directory}.arriving`;
    const replaced = `${this.directory}.replaced`;
    await rm(arriving, { recursive: true, force: true });
    await rm(replaced, { recursive: true, force: true });
    await mkdir(arriving);
    await pipeline(Readable.from(copy), createWriteStream(join(arriving, DATA_FILE), { flush: true }));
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
