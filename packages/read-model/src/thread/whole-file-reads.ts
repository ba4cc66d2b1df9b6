/** Copies, scrubs and erases the file of a read model. Each has a thread of its own, so that searches do not wait. */
import { closeSync, openSync } from 'node:fs';
import { messageOf } from '@grevy/protocol/message-of';
import type { Pace } from '@grevy/runtime';
import { ERASED_PAGES_PER_STEP, SCRUBBED_ROWS_PER_STEP } from '../limits.js';
import { isDamage, markDamaged } from '../storage/damage.js';
import type { ErasureCursor } from '../storage/erasure.js';
import type { ScrubCursor } from '../storage/integrity.js';
import { ReadModelUnavailableError } from '../storage/open-database.js';
import { QueryThread } from './query-thread.js';

export class WholeFileReads {
  readonly #threads = new Set<QueryThread>();
  #damage: string | undefined;
  #isClosed = false;
  /** Stays open, because closing any descriptor of a file releases the locks that SQLite holds on it in this process. */
  #descriptor: number | undefined;

  constructor(private readonly file: string) {}

  /** The damage that one of them has found, with advice. */
  get damage(): string | undefined {
    return this.#damage;
  }

  copyInto(target: string): Promise<void> {
    return this.#onThread((thread) => thread.ask(this.file, { kind: 'copy', target }));
  }

  /** Ends without an error when the file is closed, because its replica has moved or has replaced it. */
  scrub(pace: Pace): Promise<void> {
    return this.#onThread(async (thread) => {
      for (let cursor: ScrubCursor | undefined = { table: '' }; cursor !== undefined;) {
        cursor = await thread.ask<ScrubCursor | undefined>(this.file, { kind: 'scrub', cursor });
        await pace({ rows: SCRUBBED_ROWS_PER_STEP });
      }
    }).catch((error: unknown) => {
      if (!this.#isClosed || this.#damage !== undefined) throw error;
    });
  }

  erase(pace: Pace): Promise<void> {
    return this.#onThread(async (thread) => {
      const descriptor = (this.#descriptor ??= openSync(this.file, 'r+'));
      for (let cursor: ErasureCursor = 'start'; cursor !== 0;) {
        cursor = await thread.ask<ErasureCursor>(this.file, { kind: 'erase', descriptor, cursor });
        // The next step is charged in advance, because the cursor tells its size.
        await pace({ pages: Math.min(cursor === 'start' ? Infinity : cursor, ERASED_PAGES_PER_STEP) });
      }
    });
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    await Promise.all([...this.#threads].map((thread) => thread.close()));
    if (this.#descriptor !== undefined) closeSync(this.#descriptor);
    this.#descriptor = undefined;
  }

  async #onThread(work: (thread: QueryThread) => Promise<void>): Promise<void> {
    if (this.#isClosed) throw new ReadModelUnavailableError('The read model is closed.');
    if (this.#damage !== undefined) throw new ReadModelUnavailableError(this.#damage);
    const thread = new QueryThread();
    this.#threads.add(thread);
    try {
      await work(thread);
    } catch (error) {
      if (!isDamage(error)) throw error;
      this.#damage = `${this.file} is damaged. A replica fetches another file; a single broker replaces it at its next start. ${messageOf(error)}`;
      markDamaged(this.file);
      throw new ReadModelUnavailableError(this.#damage);
    } finally {
      await thread.close();
      this.#threads.delete(thread);
    }
  }
}
