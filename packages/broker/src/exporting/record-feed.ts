/**
 * Reads the log for all exporters of a partition, each at its own pace.
 *
 * Invariants:
 *  1. Exporters that are near each other and have one record format get the same objects, so a record is read, decoded and turned into JSON once.
 *  2. No reader waits for another. One that is far behind reads the log by itself until it has caught up.
 *  3. What is kept for the slower ones is bounded, whatever they do.
 */
import { ExportedRecord } from '@grevy/exporter-api';
import { forEachFormat, JsonDemand, StoredRecords, type RecordFormat } from '@grevy/protocol';
import { SHARED_LOG_BYTES } from '../limits.js';
import type { OpenRecordSource, RecordSource } from './record-source.js';

interface FeedChunk {
  readonly payload: Uint8Array;
  /** In each format that a reader has asked for. */
  readonly records: Partial<Record<RecordFormat, readonly ExportedRecord[]>>;
  readonly firstPosition: number;
  readonly lastPosition: number;
}

export interface FeedReader {
  /** The next records up to the committed position, or undefined when there is none yet. The first may be below the wanted one. */
  next(committedPosition: number): Promise<readonly ExportedRecord[] | undefined>;
  close(): Promise<void>;
}

export class RecordFeed {
  readonly #openSource: OpenRecordSource;
  readonly #jsonDemands = forEachFormat((format) => new JsonDemand(format));
  readonly #readers = new Set<Reader>();
  /** Consecutive chunks of the log; the front source stands behind the last one. */
  #kept: FeedChunk[] = [];
  #keptBytes = 0;
  #front: { readonly source: RecordSource; position: number } | undefined;
  #advancing: Promise<boolean> | undefined;

  constructor(openSource: OpenRecordSource) {
    this.#openSource = openSource;
  }

  /** @throws {LogError} TRIMMED when the log no longer has the position */
  async reader(from: number | 'start', format: RecordFormat): Promise<FeedReader> {
    const reader = new Reader(this, await this.#openSource(from), from === 'start' ? 0 : from, format);
    this.#readers.add(reader);
    return reader;
  }

  /** The records of a batch; undefined when it has none. */
  read(batch: Uint8Array, format: RecordFormat): FeedChunk | undefined {
    // A copy: the batch is a part of much that was read together, and records may be kept for a while.
    const payload = batch.slice();
    const records = this.recordsOf(payload, format);
    const firstPosition = records[0]?.position;
    const lastPosition = records.at(-1)?.position;
    if (firstPosition === undefined || lastPosition === undefined) return undefined;
    return { payload, records: { [format]: records }, firstPosition, lastPosition };
  }

  recordsOf(payload: Uint8Array, format: RecordFormat): readonly ExportedRecord[] {
    const batch = new StoredRecords(payload, this.#jsonDemands[format]);
    return batch.positions.map((_, index) => new ExportedRecord(batch, index));
  }

  open(position: number | 'start'): Promise<RecordSource> {
    return this.#openSource(position);
  }

  /** The chunk that holds the position, if it is kept. */
  find(position: number): FeedChunk | undefined {
    return this.#kept.find((chunk) => chunk.firstPosition <= position && position <= chunk.lastPosition);
  }

  /** Whether the record at this position is the next that the front reads. */
  isNext(position: number): boolean {
    return this.#front?.position === position;
  }

  /** Reads the next chunk at the front, once for all who wait for it; false when there is none yet. */
  advance(committedPosition: number, format: RecordFormat): Promise<boolean> {
    this.#advancing ??= this.#advance(committedPosition, format).finally(() => {
      this.#advancing = undefined;
    });
    return this.#advancing;
  }

  /** Takes the source of the reader that is ahead of all; from now on the others follow it. */
  async lead(source: RecordSource, chunk: FeedChunk): Promise<boolean> {
    await this.#advancing?.catch(() => undefined);
    const old = this.#front;
    if (old !== undefined && chunk.firstPosition <= old.position) return false;
    this.#front = { source, position: chunk.lastPosition + 1 };
    this.#kept = [chunk];
    this.#keptBytes = chunk.payload.length;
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

  async #advance(committedPosition: number, format: RecordFormat): Promise<boolean> {
    const front = this.#front;
    const payload = await front?.source.next(committedPosition);
    if (front === undefined || payload === undefined) return false;
    const next = this.read(payload, format);
    if (next === undefined) return true;
    this.#dropPassed();
    this.#kept.push(next);
    this.#keptBytes += next.payload.length;
    front.position = next.lastPosition + 1;
    return true;
  }

  /** Discards what all readers have had, and whatever exceeds the limit. */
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
  readonly #format: RecordFormat;
  /** Used while this reader does not follow the front. */
  #own: RecordSource | undefined;
  position: number;

  constructor(feed: RecordFeed, source: RecordSource, position: number, format: RecordFormat) {
    this.#feed = feed;
    this.#format = format;
    this.#own = source;
    this.position = position;
  }

  async next(committedPosition: number): Promise<readonly ExportedRecord[] | undefined> {
    for (;;) {
      const shared = this.#feed.find(this.position);
      if (shared !== undefined) {
        await this.#closeOwn();
        return this.#take(shared);
      }
      if (!this.#feed.isNext(this.position)) return this.#readAlone(committedPosition);
      if (!(await this.#feed.advance(committedPosition, this.#format))) return undefined;
    }
  }

  async close(): Promise<void> {
    this.#feed.remove(this);
    await this.#closeOwn();
  }

  async #readAlone(committedPosition: number): Promise<readonly ExportedRecord[] | undefined> {
    this.#own ??= await this.#feed.open(this.position);
    const own = this.#own;
    const payload = await own.next(committedPosition);
    const chunk = payload && this.#feed.read(payload, this.#format);
    if (chunk === undefined) return payload && [];
    if (await this.#feed.lead(own, chunk)) this.#own = undefined;
    // Another reader may have read the same meanwhile, and then its objects are the shared ones.
    return this.#take(this.#feed.find(chunk.firstPosition) ?? chunk);
  }

  #take(chunk: FeedChunk): readonly ExportedRecord[] {
    this.position = chunk.lastPosition + 1;
    return (chunk.records[this.#format] ??= this.#feed.recordsOf(chunk.payload, this.#format));
  }

  async #closeOwn(): Promise<void> {
    const own = this.#own;
    this.#own = undefined;
    await own?.close();
  }
}
