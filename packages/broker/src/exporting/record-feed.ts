/**
 * Reads the log for all exporters of a partition, each at its own pace.
 *
 * Invariants:
 *  1. Exporters with similar positions and the same record format share objects, so each record is read and converted once.
 *  2. No reader waits for another. One that is far behind reads the log by itself until it has caught up.
 *  3. The cache of batches for slower readers is bounded.
 */
import { forEachFormat, JsonDemand } from '@grevy/protocol';
import { SHARED_LOG_BYTES } from '../limits.js';
import { FeedBatch, type RecordForm } from './feed-batch.js';
import type { OpenRecordSource, RecordSource } from './record-source.js';

export interface FeedReader {
  /**
   * Returns the next committed batch, or undefined if there is none yet. The batch may begin with records before the reader's
   * position.
   */
  next(committedPosition: number): Promise<FeedBatch | undefined>;
  close(): Promise<void>;
}

export class RecordFeed {
  readonly #openSource: OpenRecordSource;
  readonly #jsonDemands = forEachFormat((format) => new JsonDemand(format));
  readonly #readers = new Set<Reader>();
  /**
   * A cache of consecutive batches, shared by all readers. It is extended from `#front`, which reads the next batch from the log.
   */
  #kept: FeedBatch[] = [];
  #keptBytes = 0;
  #front: { readonly source: RecordSource; position: number } | undefined;
  #advancing: Promise<boolean> | undefined;

  constructor(openSource: OpenRecordSource) {
    this.#openSource = openSource;
  }

  /**
   * Returns a reader that begins at a position, or at the start of the log.
   * @throws {LogError} TRIMMED when the log no longer has the position
   */
  async reader(from: number | 'start', form: RecordForm): Promise<FeedReader> {
    const reader = new Reader(this, await this.#openSource(from), from === 'start' ? 0 : from, form);
    this.#readers.add(reader);
    return reader;
  }

  /** Wraps a payload of the log in a `FeedBatch`. Returns undefined if the payload has no records. */
  read(payload: Uint8Array, form: RecordForm): FeedBatch | undefined {
    // The payload is a view of a large read buffer. A copy keeps buffered records from retaining that whole buffer.
    return payload.length === 0 ? undefined : new FeedBatch(payload.slice(), form, this.#jsonDemands);
  }

  open(position: number | 'start'): Promise<RecordSource> {
    return this.#openSource(position);
  }

  /** Returns the cached batch that contains the position, if there is one. */
  find(position: number): FeedBatch | undefined {
    return this.#kept.find((batch) => batch.firstPosition <= position && position <= batch.lastPosition);
  }

  /** Whether the shared source reads the record at this position next. */
  isNext(position: number): boolean {
    return this.#front?.position === position;
  }

  /** Reads the next batch from the shared source. Concurrent callers share the read. Returns false at the end of the log. */
  advance(committedPosition: number, form: RecordForm): Promise<boolean> {
    this.#advancing ??= this.#advance(committedPosition, form).finally(() => {
      this.#advancing = undefined;
    });
    return this.#advancing;
  }

  /**
   * Makes a reader's private log cursor (`source`) the one that all readers share, if that reader is ahead of the shared cursor.
   * Returns whether it did.
   */
  async lead(source: RecordSource, batch: FeedBatch): Promise<boolean> {
    await this.#advancing?.catch(() => undefined);
    const old = this.#front;
    if (old !== undefined && batch.firstPosition <= old.position) return false;
    this.#front = { source, position: batch.lastPosition + 1 };
    this.#kept = [batch];
    this.#keptBytes = batch.payload.length;
    await old?.source.close();
    return true;
  }

  remove(reader: Reader): void {
    this.#readers.delete(reader);
  }

  async close(): Promise<void> {
    await this.#advancing?.catch(() => undefined);
    await this.#front?.source.close();
    this.#front = undefined;
  }

  async #advance(committedPosition: number, form: RecordForm): Promise<boolean> {
    const front = this.#front;
    const payload = await front?.source.next(committedPosition);
    if (front === undefined || payload === undefined) return false;
    const next = this.read(payload, form);
    if (next === undefined) return true;
    this.#dropPassed();
    this.#kept.push(next);
    this.#keptBytes += next.payload.length;
    front.position = next.lastPosition + 1;
    return true;
  }

  /** Evicts the batches that all readers have passed, and the oldest ones beyond the cache's limit. */
  #dropPassed(): void {
    let slowest = Infinity;
    for (const reader of this.#readers) slowest = Math.min(slowest, reader.position);
    let count = 0;
    for (const { lastPosition, payload } of this.#kept) {
      if (lastPosition >= slowest && this.#keptBytes <= SHARED_LOG_BYTES) break;
      this.#keptBytes -= payload.length;
      count += 1;
    }
    this.#kept.splice(0, count);
  }
}

class Reader implements FeedReader {
  readonly #feed: RecordFeed;
  readonly #form: RecordForm;
  /**
   * This reader's private cursor into the log. It is used while the reader's position is neither in the shared cache nor next for
   * the shared cursor.
   */
  #own: RecordSource | undefined;
  position: number;

  constructor(feed: RecordFeed, source: RecordSource, position: number, form: RecordForm) {
    this.#feed = feed;
    this.#form = form;
    this.#own = source;
    this.position = position;
  }

  async next(committedPosition: number): Promise<FeedBatch | undefined> {
    for (;;) {
      const shared = this.#feed.find(this.position);
      if (shared !== undefined) {
        await this.#closeOwn();
        return this.#take(shared);
      }
      if (!this.#feed.isNext(this.position)) return this.#readAlone(committedPosition);
      if (!(await this.#feed.advance(committedPosition, this.#form))) return undefined;
    }
  }

  async close(): Promise<void> {
    this.#feed.remove(this);
    await this.#closeOwn();
  }

  async #readAlone(committedPosition: number): Promise<FeedBatch | undefined> {
    this.#own ??= await this.#feed.open(this.position);
    const own = this.#own;
    const payload = await own.next(committedPosition);
    const batch = payload && this.#feed.read(payload, this.#form);
    if (batch === undefined) return payload && this.#readAlone(committedPosition);
    if (await this.#feed.lead(own, batch)) this.#own = undefined;
    // Another reader may have cached the same batch meanwhile. The cached batch is preferred, so that its objects are shared.
    return this.#take(this.#feed.find(batch.firstPosition) ?? batch);
  }

  #take(batch: FeedBatch): FeedBatch {
    this.position = batch.lastPosition + 1;
    return batch;
  }

  async #closeOwn(): Promise<void> {
    const own = this.#own;
    this.#own = undefined;
    await own?.close();
  }
}
