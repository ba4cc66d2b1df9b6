/**
 * Keeps point-in-time images of a database that is being written, by copy-on-write (ADR 49).
 *
 * A read transaction, the pin, keeps checkpoints from changing the database file, and so makes the write-ahead log grow. To bound
 * that growth, `checkpoint` preserves the pages that the log is about to overwrite, and then moves the pin to the end of the log.
 * All images of a file share one pin, because two pins would block each other's checkpoints.
 *
 * Invariants:
 *  1. Each image has preserved every page that the frames before the pin overwrite or truncate.
 *  2. The pin moves only under the write lock, so no frame is appended while the file is not pinned.
 */
import { IMAGE_LOCK_TIMEOUT_MS, MAX_LOG_PAGES } from '../limits.js';
import { pragma } from '../storage/pragma.js';
import { connect, type Database } from '../storage/sqlite.js';
import { ImagePages } from './image-pages.js';
import { portableBytes } from './portable-bytes.js';
import { type FrameCounts, pendingFrames } from './write-ahead-log.js';

export class PinnedFile {
  readonly #pin: Database;
  readonly #lock: Database;
  /** SQLite runs no checkpoint on a connection that is in a transaction. */
  readonly #checkpointer: Database;
  readonly #pageBytes: number;
  readonly #images = new Map<number, ImagePages>();
  #isPinned = false;

  /** @param descriptor of the same file */
  constructor(
    private readonly file: string,
    private readonly descriptor: number,
  ) {
    const open = (): Database => {
      const database = connect(file, false);
      database.exec(`PRAGMA busy_timeout = ${IMAGE_LOCK_TIMEOUT_MS}; PRAGMA synchronous = NORMAL`);
      return database;
    };
    [this.#pin, this.#lock, this.#checkpointer] = [open(), open(), open()];
    this.#pageBytes = pragma(this.#lock, 'page_size');
  }

  get hasImages(): boolean {
    return this.#images.size > 0;
  }

  /** An estimate of the bytes that the next checkpoint writes; 0 while none is due. */
  get dueBytes(): number {
    const counts = this.#runCheckpoint('NOOP');
    if (counts === undefined || counts.log < MAX_LOG_PAGES) return 0;
    return (counts.log - counts.checkpointed) * this.#pageBytes * this.#images.size;
  }

  /** @returns the length of the image in bytes; undefined while a writer is in the way */
  openImage(id: number): number | undefined {
    return this.#withWriteLock((before) => {
      this.#movePin(before);
      const pageCount = pragma(this.#lock, 'page_count');
      const image = new ImagePages(this.file, this.descriptor, this.#pageBytes, pageCount);
      this.#images.set(id, image);
      // A long query may have kept the newest pages out of the database file.
      const counts = this.#runCheckpoint('NOOP') ?? before;
      for (const { page, content } of pendingFrames(this.file, this.#pageBytes, counts))
        image.preserve(page, content);
      return pageCount * this.#pageBytes;
    });
  }

  read(id: number, offset: number, maxLength: number): Buffer {
    const image = this.#images.get(id);
    if (image === undefined) throw new Error('The image is closed.');
    return portableBytes(image, offset, maxLength);
  }

  /** Does nothing while a writer is in the way. */
  checkpoint(): void {
    this.#withWriteLock((counts) => this.#movePin(counts));
  }

  closeImage(id: number): void {
    this.#images.get(id)?.close();
    this.#images.delete(id);
  }

  /** Close the images first. */
  close(): void {
    this.#unpin();
    for (const database of [this.#pin, this.#lock, this.#checkpointer]) database.close();
  }

  #movePin(counts: FrameCounts): void {
    const pageCount = pragma(this.#lock, 'page_count');
    for (const image of this.#images.values()) {
      for (const { page } of pendingFrames(this.file, this.#pageBytes, counts)) image.preserve(page);
      for (let page = pageCount + 1; page <= image.pageCount; page++) image.preserve(page);
    }
    this.#unpin();
    // A reader that begins after a complete checkpoint ignores the log, so the next writer can restart the log.
    this.#runCheckpoint('PASSIVE');
    this.#pin.exec('BEGIN; SELECT count(*) FROM sqlite_master');
    this.#isPinned = true;
  }

  #unpin(): void {
    if (this.#isPinned) this.#pin.exec('COMMIT');
    this.#isPinned = false;
  }

  /** @returns undefined while another connection is in the way */
  #runCheckpoint(mode: 'NOOP' | 'PASSIVE'): FrameCounts | undefined {
    const [counts] = this.#checkpointer.prepare<FrameCounts>(`PRAGMA wal_checkpoint(${mode})`).all();
    return counts !== undefined && counts.log >= 0 ? counts : undefined;
  }

  #withWriteLock<Result>(work: (counts: FrameCounts) => Result): Result | undefined {
    try {
      this.#lock.exec('BEGIN IMMEDIATE');
    } catch (error) {
      if (String(error).includes('database is locked')) return undefined;
      throw error;
    }
    try {
      const counts = this.#runCheckpoint('NOOP');
      return counts && work(counts);
    } catch (error) {
      // The pin may be lost, and an image without it would mix the pages of different times.
      for (const id of this.#images.keys()) this.closeImage(id);
      throw error;
    } finally {
      this.#lock.exec('ROLLBACK');
    }
  }
}
