/**
 * Keeps point-in-time images of a database that is being written, by copy-on-write (ADR 49).
 *
 * A read transaction, the pin, keeps checkpoints from changing the database file, and so makes the write-ahead log grow. To bound
 * that growth, `preserveChanges` preserves the pages that the log is about to overwrite, and `checkpoint` then moves the pin to the
 * end of the log. All images of a file share one pin, because two pins would block each other's checkpoints.
 *
 * Invariants:
 *  1. Each image has preserved every page that the frames before the pin overwrite or truncate.
 *  2. The pin moves only under the write lock, so no frame is appended while the file is not pinned.
 *  3. The work under the write lock is bounded by `MAX_LOCKED_PAGES`, however large the writers' transactions are.
 */
import { IMAGE_LOCK_TIMEOUT_MS, MAX_LOCKED_PAGES, MAX_LOG_PAGES } from '../limits.js';
import { checkIfSmall, checkWholeFile } from '../storage/integrity.js';
import { pragma } from '../storage/pragma.js';
import { connect, type Database } from '../storage/sqlite.js';
import { ImagePages } from './image-pages.js';
import { hasPointerMap, portableBytes } from './portable-bytes.js';
import { type FrameCounts, pendingFrames } from './write-ahead-log.js';

/** The state of the database at one moment: the number of committed frames in its write-ahead log, and its number of pages. */
interface LogEnd extends FrameCounts {
  readonly pageCount: number;
}

export class PinnedFile {
  readonly #pin: Database;
  readonly #lock: Database;
  /** A separate connection for checkpoints, because SQLite runs no checkpoint on a connection that is in a transaction. */
  readonly #checkpointer: Database;
  readonly #pageBytes: number;
  readonly #images = new Map<number, ImagePages>();
  #isPinned = false;
  /**
   * How far the write-ahead log has been processed for the open images (point-in-time copies of the file). For the frames up to
   * this number, the old page contents have been saved. The number stays valid, because an open read transaction keeps SQLite
   * from restarting the log.
   */
  #preserved = { frames: 0, pageCount: 0 };

  /**
   * Opens the connections for the pin, the write lock and the checkpoints.
   * @param descriptor an open file descriptor of `file`
   */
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

  /**
   * Opens an image, which is a view of the database file's current content that later writes do not change.
   * @returns the length of the image in bytes, or undefined if concurrent writes prevent opening it now
   */
  openImage(id: number): number | undefined {
    this.preserveChanges();
    return this.#closingImagesOnError(() => {
      const end = this.#movePin();
      if (end === undefined) return undefined;
      const { pageCount } = end;
      const image = new ImagePages(this.file, this.descriptor, this.#pageBytes, pageCount);
      this.#images.set(id, image);
      // The newest pages may still be only in the write-ahead log, for example because a long query has blocked the checkpoint.
      // The image takes them from there.
      for (const { page, content } of pendingFrames(this.file, this.#pageBytes, end))
        image.preserve(page, content);
      return pageCount * this.#pageBytes;
    });
  }

  /**
   * Reads a piece of an image.
   * @throws {Error} an error that `isDamage` recognizes, if the file is damaged
   */
  read(id: number, offset: number, maxLength: number): Buffer {
    const image = this.#images.get(id);
    if (image === undefined) throw new Error('The image is closed.');
    const bytes = portableBytes(image, offset, maxLength);
    const isLast = offset + bytes.length === image.pageCount * this.#pageBytes;
    if (isLast) (hasPointerMap(image) ? checkIfSmall : checkWholeFile)(this.#pin);
    return bytes;
  }

  /**
   * Prepares the next WAL checkpoint. It saves the old content of the pages that the checkpoint will overwrite, because the open
   * point-in-time images still need it. This is most of the work, and writers can continue meanwhile.
   */
  preserveChanges(): void {
    this.#closingImagesOnError(() => {
      this.#runCheckpoint('PASSIVE');
      // The frame counts are read under the write lock, because otherwise a writer could be restarting the write-ahead log at
      // that moment.
      const end = this.hasImages ? this.#withWriteLock((locked) => locked) : undefined;
      if (end !== undefined && end.log > end.checkpointed) this.#preserve(end);
    });
  }

  /**
   * Lets SQLite checkpoint its write-ahead log. An open read transaction blocks such checkpoints, so this ends the transaction
   * and begins a new one. It does nothing while a writer has the lock, or if too much was written since `preserveChanges`.
   */
  checkpoint(): void {
    this.#closingImagesOnError(() => this.#movePin());
  }

  closeImage(id: number): void {
    this.#images.get(id)?.close();
    this.#images.delete(id);
  }

  /** Closes the file. All images must have been closed before. */
  close(): void {
    this.#unpin();
    for (const database of [this.#pin, this.#lock, this.#checkpointer]) database.close();
  }

  /**
   * Moves the pin, an open read transaction, to the end of SQLite's write-ahead log. Returns the position of that end, or
   * undefined if it is unknown or the pin could not be moved.
   */
  #movePin(): LogEnd | undefined {
    return this.#withWriteLock((end) => {
      if (this.hasImages) {
        const frames = this.#unpreservedFrames(end);
        const truncatedPages = Math.max(0, this.#preserved.pageCount - end.pageCount);
        if (frames.log - frames.checkpointed + truncatedPages > MAX_LOCKED_PAGES) return undefined;
        this.#preserve(end);
      }
      this.#unpin();
      // Run a WAL checkpoint before reopening the read transaction that pins the file. That transaction then does not depend on
      // the write-ahead log, so the next writer can restart the log. A large checkpoint is skipped here, because it would hold
      // the write lock for too long. The next commit or `preserveChanges` runs it.
      if (end.log - end.checkpointed <= MAX_LOCKED_PAGES) this.#runCheckpoint('PASSIVE');
      this.#pin.exec('BEGIN; SELECT count(*) FROM sqlite_master');
      this.#isPinned = true;
      this.#preserved = { frames: 0, pageCount: end.pageCount };
      return this.#logEnd();
    });
  }

  #unpreservedFrames({ log, checkpointed }: FrameCounts): FrameCounts {
    return { log, checkpointed: Math.max(checkpointed, this.#preserved.frames) };
  }

  #preserve(end: LogEnd): void {
    const frames = pendingFrames(this.file, this.#pageBytes, this.#unpreservedFrames(end));
    // Sort the pages, because reading them in file order is faster.
    const pages = Uint32Array.from(frames, ({ page }) => page).sort();
    const { pageCount } = this.#preserved;
    for (const image of this.#images.values()) {
      for (const page of pages) image.preserve(page);
      for (let page = end.pageCount + 1; page <= pageCount; page++) image.preserve(page);
    }
    this.#preserved = { frames: end.log, pageCount: Math.min(pageCount, end.pageCount) };
  }

  #unpin(): void {
    if (this.#isPinned) this.#pin.exec('COMMIT');
    this.#isPinned = false;
  }

  /** Runs a checkpoint and returns its frame counts, or undefined while another connection blocks it. */
  #runCheckpoint(mode: 'NOOP' | 'PASSIVE'): FrameCounts | undefined {
    const [counts] = this.#checkpointer.prepare<FrameCounts>(`PRAGMA wal_checkpoint(${mode})`).all();
    return counts !== undefined && counts.log >= 0 ? counts : undefined;
  }

  /** Returns the current end of the write-ahead log. The caller must hold the write lock. */
  #logEnd(): LogEnd | undefined {
    const counts = this.#runCheckpoint('NOOP');
    return counts && { ...counts, pageCount: pragma(this.#lock, 'page_count') };
  }

  #withWriteLock<Result>(work: (end: LogEnd) => Result): Result | undefined {
    try {
      this.#lock.exec('BEGIN IMMEDIATE');
    } catch (error) {
      if (String(error).includes('database is locked')) return undefined;
      throw error;
    }
    try {
      const end = this.#logEnd();
      return end && work(end);
    } finally {
      this.#lock.exec('ROLLBACK');
    }
  }

  /**
   * Runs the work, and closes all images if it fails. The failure may have ended the read transaction that keeps the file
   * unchanged, and an image would then mix pages from different times.
   */
  #closingImagesOnError<Result>(work: () => Result): Result {
    try {
      return work();
    } catch (error) {
      for (const id of this.#images.keys()) this.closeImage(id);
      throw error;
    }
  }
}
