/**
 * Runs the tasks that read the whole file of a read model: taking a copy (image), checking for damage (scrub), and erasing
 * deleted data. They use other threads than the searches.
 */
import { closeSync, openSync } from 'node:fs';
import { messageOf } from '@grevy/protocol/message-of';
import type { Pace, Work } from '@grevy/runtime';
import { type ImageOptions, type ReadModelImage, ThreadImage } from '../image/read-model-image.js';
import { ERASED_PAGES_PER_STEP } from '../limits.js';
import { isDamage, markDamaged } from '../storage/damage.js';
import type { ErasureCursor } from '../storage/erasure.js';
import { ReadModelUnavailableError } from '../storage/open-database.js';
import { QueryThread } from './query-thread.js';

/**
 * The progress of a scrub, which is a background check of the database file for damage. It lets a scrub continue where an earlier
 * one has stopped.
 */
export interface ScrubProgress {
  /** The position at which to continue, or undefined at the beginning of a pass. */
  readonly position: string | undefined;
  /**
   * Saves the progress of a scrub (a background check of the file for damage) after a step that has found none. The callback
   * `position` is called only when the progress is actually stored.
   */
  advance(position: () => string | Promise<string>): Promise<void>;
}

export class WholeFileReads {
  readonly #threads = new Set<QueryThread>();
  readonly #images = new Set<ReadModelImage>();
  #damage: string | undefined;
  #isClosed = false;
  /**
   * A descriptor of the database file. It stays open, because closing any descriptor of a file releases SQLite's locks on it in
   * this process.
   */
  #descriptor: number | undefined;

  constructor(private readonly file: string) {}

  /**
   * Describes the damage in the database file, with advice for the operator. Damage is found when the whole file is read: to copy
   * it, to verify it, or to erase data from it.
   */
  get damage(): string | undefined {
    return this.#damage;
  }

  async openImage(options: Pick<ImageOptions, 'runtime' | 'requireSpace'>): Promise<ReadModelImage> {
    this.#requireUsable();
    const image: ThreadImage = new ThreadImage({
      ...options,
      file: this.file,
      descriptor: this.#openDescriptor(),
      onFailure: (error) => this.#noteDamage(error),
      onClosed: () => this.#images.delete(image),
    });
    this.#images.add(image);
    await image.open();
    return image;
  }

  /**
   * Checks the whole database file for damage (a scrub).
   * @returns false if the file was closed before the check ended, because the replica was moved or the file was replaced
   */
  async scrub(pace: Pace, progress?: ScrubProgress): Promise<boolean> {
    try {
      await this.#onThread(async (thread) => {
        await thread.ask(this.file, { kind: 'begin-scrub', position: progress?.position });
        const step = () => thread.ask<Work | undefined>(this.file, { kind: 'scrub' });
        for (let done = await step(); done !== undefined; done = await step()) {
          await progress?.advance(() => thread.ask<string>(this.file, { kind: 'scrub-position' }));
          await pace({ ...done, requests: 1 });
        }
      });
      return true;
    } catch (error) {
      if (!this.#isClosed || this.#damage !== undefined) throw error;
      return false;
    }
  }

  erase(pace: Pace): Promise<void> {
    return this.#onThread(async (thread) => {
      const descriptor = this.#openDescriptor();
      for (let cursor: ErasureCursor = 'start'; cursor !== 0;) {
        cursor = await thread.ask<ErasureCursor>(this.file, { kind: 'erase', descriptor, cursor });
        // Wait for the rate limit before the next step. The cursor tells how many pages that step will erase.
        await pace({ pages: Math.min(cursor === 'start' ? Infinity : cursor, ERASED_PAGES_PER_STEP) });
      }
    });
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    await Promise.all([...this.#threads, ...this.#images].map((reader) => reader.close()));
    if (this.#descriptor !== undefined) closeSync(this.#descriptor);
    this.#descriptor = undefined;
  }

  #openDescriptor(): number {
    return (this.#descriptor ??= openSync(this.file, 'r+'));
  }

  #requireUsable(): void {
    if (this.#isClosed) throw new ReadModelUnavailableError('The read model is closed.');
    if (this.#damage !== undefined) throw new ReadModelUnavailableError(this.#damage);
  }

  /** Records the error if it reports damage, and returns the error to throw to the caller. */
  #noteDamage(error: unknown): unknown {
    if (!isDamage(error)) return error;
    this.#damage = `${this.file} is damaged. A replica fetches another file; a single broker replaces it at its next start. ${messageOf(error)}`;
    markDamaged(this.file);
    return new ReadModelUnavailableError(this.#damage);
  }

  async #onThread(work: (thread: QueryThread) => Promise<void>): Promise<void> {
    this.#requireUsable();
    const thread = new QueryThread();
    this.#threads.add(thread);
    try {
      await work(thread);
    } catch (error) {
      throw this.#noteDamage(error);
    } finally {
      await thread.close();
      this.#threads.delete(thread);
    }
  }
}
