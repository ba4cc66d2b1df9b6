/**
 * Preallocated files for future segments, because writing into allocated space is about twice as fast as
 * growing a file. A spare is either a recycled segment, or a file of zeros that is written in advance.
 *
 * Invariant: the old content of a spare is never read as part of the log, because it does not continue the hash chain.
 */
import { rename, rm, unlink } from 'node:fs/promises';
import { syncDirectory } from './directories.js';
import { MAX_SPARE_SEGMENTS } from './limits.js';
import { segmentPath, sparePath } from './segment-directory.js';
import type { OpenSegmentFile } from './segment-file.js';

const ZEROS = new Uint8Array(1024 * 1024);

export class SpareSegments {
  readonly #directory: string;
  readonly #segmentBytes: number;
  readonly #openFile: OpenSegmentFile;
  #spares: number[];
  /** The numbers of the spare segment files that are to be deleted, and that may still exist on disk. */
  #discarded: number[] = [];
  #nextSpareNumber: number;
  #preparing: Promise<void> | undefined;

  constructor(directory: string, segmentBytes: number, openFile: OpenSegmentFile, spares: readonly number[]) {
    this.#directory = directory;
    this.#segmentBytes = segmentBytes;
    this.#openFile = openFile;
    this.#spares = [...spares];
    this.#nextSpareNumber = (spares.at(-1) ?? 0) + 1;
  }

  /** Renames a spare file to the given segment. Returns false if there is no spare. */
  async take(segmentNumber: number): Promise<boolean> {
    const spare = this.#spares.shift();
    if (spare === undefined) return false;
    await rename(sparePath(this.#directory, spare), segmentPath(this.#directory, segmentNumber));
    return true;
  }

  /** Removes a segment from the log. Its file becomes a spare, or is deleted if there are enough spares or `mayKeep` is false. */
  async recycle(segmentNumber: number, mayKeep = true): Promise<void> {
    const path = segmentPath(this.#directory, segmentNumber);
    if (mayKeep && this.#spares.length < MAX_SPARE_SEGMENTS) {
      const spare = this.#nextSpareNumber++;
      await rename(path, sparePath(this.#directory, spare));
      this.#spares.push(spare);
    } else {
      await unlink(path);
    }
    await syncDirectory(this.#directory);
  }

  /**
   * Deletes all spare segment files. A spare that was recycled from the log still contains its old records, which this removes
   * from the disk.
   */
  async discard(): Promise<void> {
    this.#discarded.push(...this.#spares.splice(0));
    for (const spare of this.#discarded) await rm(sparePath(this.#directory, spare), { force: true });
    this.#discarded = [];
  }

  /** Starts to write a file full of zeros unless a spare is ready. The log works without one, only slower. */
  prepare(): void {
    if (this.#spares.length > 0 || this.#preparing !== undefined) return;
    const spare = this.#nextSpareNumber++;
    this.#preparing = this.#writeZeros(spare)
      .then(
        () => {
          this.#spares.push(spare);
        },
        // A spare that cannot be written is deleted without an error. If the disk is full, the log's own write reports that.
        () => unlink(sparePath(this.#directory, spare)).catch(() => undefined),
      )
      .then(() => {
        this.#preparing = undefined;
      });
  }

  /** Waits until the spare that is being zeroed is finished. */
  async settle(): Promise<void> {
    await this.#preparing;
  }

  async #writeZeros(spare: number): Promise<void> {
    const file = await this.#openFile(sparePath(this.#directory, spare), 'create');
    try {
      for (let offset = 0; offset < this.#segmentBytes; offset += ZEROS.length) {
        await file.write([ZEROS.subarray(0, Math.min(ZEROS.length, this.#segmentBytes - offset))], offset);
      }
      await file.sync();
    } finally {
      await file.close();
    }
  }
}
