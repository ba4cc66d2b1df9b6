/** The file of a read model as it was at one point in time, for backups and other replicas. `pinned-file.ts` keeps it unchanged. */
import type { Runtime } from '@grevy/protocol';
import { sleep } from '@grevy/runtime';
import { IMAGE_CHECK_PERIOD_MS } from '../limits.js';
import { damage, isMarkedDamaged } from '../storage/damage.js';
import type { RequireSpace } from '../storage/free-space.js';
import { ReadModelUnavailableError } from '../storage/open-database.js';
import type { ThreadRequest } from '../thread/messages.js';
import { OccasionalThread } from '../thread/occasional-thread.js';

/** A complete SQLite file, from which a new read model can start. */
export interface ReadModelImage {
  readonly byteLength: number;
  /**
   * Reads a piece of the image. The structure of its pages is checked. The slower comparison of tables with their indexes is made
   * only if the file is small.
   * @param offset a multiple of the page size
   * @throws when the file is damaged or closed, or the disk has no space for the pages that have changed
   */
  read(offset: number, maxLength: number): Promise<Buffer>;
  close(): Promise<void>;
}

export interface ImageOptions {
  readonly file: string;
  readonly descriptor: number;
  readonly runtime: Runtime;
  readonly requireSpace: RequireSpace | undefined;
  /** Converts an internal error to the error that is thrown to whoever reads the image (the point-in-time view of the file). */
  readonly onFailure: (error: unknown) => unknown;
  readonly onClosed: () => void;
}

/**
 * All images (point-in-time views of read model files) share one thread, so that a backup of many partitions takes at most one
 * core.
 */
const thread = new OccasionalThread();
let imageCount = 0;

export class ThreadImage implements ReadModelImage {
  byteLength = 0;
  readonly #id = ++imageCount;
  readonly #releaseThread = thread.retain();
  readonly #ended = new AbortController();
  /** The pending requests. The thread reorders requests, so the image is closed only after all of them have ended. */
  readonly #requests = new Set<Promise<unknown>>();
  #closing: Promise<void> | undefined;

  constructor(private readonly options: ImageOptions) {}

  async open(): Promise<void> {
    const { descriptor } = this.options;
    while (this.byteLength === 0)
      this.byteLength =
        (await this.#ask<number | undefined>({ kind: 'open-image', id: this.#id, descriptor })) ?? 0;
    this.#boundLog().catch((error: unknown) => this.#fail(error));
  }

  async read(offset: number, maxLength: number): Promise<Buffer> {
    if (isMarkedDamaged(this.options.file))
      this.#fail(damage('a scrub, a search or a write has found damage'));
    const bytes = await this.#ask<Uint8Array>({ kind: 'read-image', id: this.#id, offset, maxLength });
    return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
  }

  close(): Promise<void> {
    this.#ended.abort(new ReadModelUnavailableError('The image of the read model is closed.'));
    return (this.#closing ??= this.#close());
  }

  async #close(): Promise<void> {
    await Promise.allSettled(this.#requests);
    // A thread that has failed has released the file already.
    await thread
      .ask(this.options.file, { kind: 'close-image', id: this.#id }, Infinity)
      .catch(() => undefined);
    await this.#releaseThread();
    this.options.onClosed();
  }

  /**
   * Keeps the write-ahead log small by checkpointing it. This runs until the image is closed, even while the image is not being
   * read.
   */
  async #boundLog(): Promise<never> {
    const { runtime, requireSpace } = this.options;
    for (;;) {
      await sleep(runtime, IMAGE_CHECK_PERIOD_MS, this.#ended.signal);
      const bytes = await this.#ask<number>({ kind: 'measure-log' });
      if (bytes === 0) continue;
      await requireSpace?.(bytes, 'the pages of the history that change during a transfer');
      await this.#ask({ kind: 'checkpoint-log' });
    }
  }

  async #ask<Result>(request: ThreadRequest): Promise<Result> {
    const { signal } = this.#ended;
    signal.throwIfAborted();
    const response = thread.ask<Result>(this.options.file, request, Infinity);
    this.#requests.add(response);
    try {
      return await response;
    } catch (error) {
      this.#fail(error);
      throw signal.reason;
    } finally {
      this.#requests.delete(response);
    }
  }

  #fail(error: unknown): void {
    if (!this.#ended.signal.aborted) this.#ended.abort(this.options.onFailure(error));
    void this.close();
  }
}
