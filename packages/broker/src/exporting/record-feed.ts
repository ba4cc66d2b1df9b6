/**
 * Reads the log for all exporters of a partition, each at its own pace.
 *
 * Invariants:
 *  1. Exporters that are near each other get the same objects, so a record is read, decoded and turned into JSON once.
 *  2. No reader waits for another. One that is far behind reads the log by itself until it has caught up.
 *  3. What is kept for the slower ones is bounded, whatever they do.
 */
import { ExportedRecord } from '@grevy/exporter-api';
import { JsonDemand, StoredRecords } from '@grevy/protocol';
import { SHARED_LOG_BYTES } from '../limits.js';
import type { OpenRecordSource, RecordSource } from './record-source.js';

interface FeedChunk {
  readonly records: readonly ExportedRecord[];
  readonly firstPosition: number;
  readonly lastPosition: number;
  readonly bytes: number;
}

export interface FeedReader {
  /** The next records up to the committed position, or undefined when there is none yet. The first may be below the wanted one. */
  next(committedPosition: number): Promise<readonly ExportedRecord[] | undefined>;
  close(): Promise<void>;
}

export class RecordFeed {
  readonly #openSource: OpenRecordSource;
  readonly #jsonDemand = new JsonDemand();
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
  async reader(from: number | 'start'): Promise<FeedReader> {
    const reader = new Reader(this, await this.#openSource(from), from === 'start' ? 0 : from);
    this.#readers.add(reader);
    return reader;
  }

  /** The records of a batch; undefined when it has none. */
  read(payload: Uint8Array): FeedChunk | undefined {
    // A copy: the payload is a part of much that was read together, and records may be kept for a while.
    const batch = new StoredRecords(payload.slice(), this.#jsonDemand);
    const { positions } = batch;
    const firstPosition = positions[0];
    const lastPosition = positions.at(-1);
    if (firstPosition === undefined || lastPosition === undefined) return undefined;
    const records = positions.map((_, index) => new ExportedRecord(batch, index));
    return { records, firstPosition, lastPosition, bytes: payload.length };
  }

  open(position: number): Promise<RecordSource> {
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
  advance(committedPosition: number): Promise<boolean> {
    this.#advancing ??= this.#advance(committedPosition).finally(() => {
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
    this.#keptBytes = chunk.bytes;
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

  async #advance(committedPosition: number): Promise<boolean> {
    const front = this.#front;
    const payload = await front?.source.next(committedPosition);
    if (front === undefined || payload === undefined) return false;
    const next = this.read(payload);
    if (next === undefined) return true;
    this.#dropPassed();
    this.#kept.push(next);
    this.#keptBytes += next.bytes;
    front.position = next.lastPosition + 1;
    return true;
  }

  /** Discards what all readers have had, and whatever exceeds the limit. */
  #dropPassed(): void {
    let slowest = Infinity;
    for (const reader of this.#readers) slowest = Math.min(slowest, reader.position);
    let count = 0;
    for (const { lastPosition, bytes } of this.#kept) {
      if (lastPosition >= slowest && this.#keptBytes <= SHARED_LOG_BYTES) break;
      this.#keptBytes -= bytes;
      count += 1;
    }
    this.#kept.splice(0, count);
  }
}

class Reader implements FeedReader {
  readonly #feed: RecordFeed;
  /** Used while this reader does not follow the front. */
  #own: RecordSource | undefined;
  position: number;

  constructor(feed: RecordFeed, source: RecordSource, position: number) {
    this.#feed = feed;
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
      if (!(await this.#feed.advance(committedPosition))) return undefined;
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
    const chunk = payload && this.#feed.read(payload);
    if (chunk === undefined) return payload && [];
    if (await this.#feed.lead(own, chunk)) this.#own = undefined;
    // Another reader may have read the same meanwhile, and then its objects are the shared ones.
    return this.#take(this.#feed.find(chunk.firstPosition) ?? chunk);
  }

  #take(chunk: FeedChunk): readonly ExportedRecord[] {
    this.position = chunk.lastPosition + 1;
    return chunk.records;
  }

  async #closeOwn(): Promise<void> {
    const own = this.#own;
    this.#own = undefined;
    await own?.close();
  }
}
