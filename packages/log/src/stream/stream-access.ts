/**
 * The access to a stream that the readers, the election and the writer of a replicated log share. It retries requests during the
 * stream's own elections.
 */
import type { Runtime } from '@grevy/protocol';
import { withTimeout } from '@grevy/runtime';
import type { EntryStream, StreamEntry } from '../entry-stream.js';
import {
  FAILOVER_MS,
  FAILOVER_READ_MS,
  LOST_AFTER_MS,
  MAX_READ_BYTES,
  MAX_READ_ENTRIES,
  PUBLISH_TIMEOUT_MS,
  SILENT_REPLICA_MS,
} from '../limits.js';
import { Backoff } from './backoff.js';
import { LogError } from '../log-error.js';
import type { LogCursor } from '../partition-log.js';
import { decodeEntry, lostEntry, sameBytes } from './stream-batch.js';

export interface StreamAccessOptions {
  readonly partitionId: number;
  readonly stream: EntryStream;
  readonly runtime: Runtime;
  /** Aborts when the log is closed. */
  readonly closed: AbortSignal;
  /** How long a new leader of the stream may lack its last entries before they count as lost. The default is 30 s. */
  readonly lostAfterMs?: number;
}

/** The outcome of `settle`, which finds out whether an append has reached the stream. */
export type SettledEntry =
  /** The entry is stored. `isNew` means that this very request stored it, so no later entry can exist yet. */
  | { readonly kind: 'stored'; readonly isNew: boolean }
  /** A different entry is stored at that number. `last` is the last entry of the stream. */
  | { readonly kind: 'other'; readonly bytes: Uint8Array; readonly last: number }
  | { readonly kind: 'given-up'; readonly reason: string };

interface FetchOptions {
  readonly maxBytes?: number;
  /** Whether an earlier read has had no response. */
  readonly suspectsLoss?: boolean;
  /** Is called for each entry that a replica sends. */
  readonly onEntry?: () => void;
}

export interface Fetched {
  readonly entries: readonly StreamEntry[];
  /** Whether the replica that has responded has no later entry. */
  readonly isAtEnd: boolean;
}

export class StreamAccess {
  readonly partitionId: number;
  readonly stream: EntryStream;
  readonly runtime: Runtime;
  readonly closed: AbortSignal;
  /** The readers that wait for entries which this broker has written or fetched, such as its exporters. */
  readonly listeners = new Set<(entry: StreamEntry) => void>();
  readonly #lostAfterMs: number;
  #failoverUntilMs = -Infinity;

  constructor({ partitionId, stream, runtime, closed, lostAfterMs = LOST_AFTER_MS }: StreamAccessOptions) {
    this.partitionId = partitionId;
    this.stream = stream;
    this.runtime = runtime;
    this.closed = closed;
    this.#lostAfterMs = lostAfterMs;
  }

  /** Passes an entry, which must be durable, to the listeners. */
  announce(entry: StreamEntry): void {
    for (const listener of this.listeners) listener(entry);
  }

  /** Notes that a machine may be lost, as when the partition's leader is being replaced, and that clients wait for the next reads. */
  failsOver(durationMs = FAILOVER_MS): void {
    this.#failoverUntilMs = Math.max(this.#failoverUntilMs, this.runtime.monotonicMs() + durationMs);
  }

  /**
   * Tries to append the bytes directly after entry `expectedLast`. If another writer has already stored an entry there, returns
   * that entry instead. The caller must have no other append in flight.
   * @param goesOn is called after each attempt with an unknown outcome, and returns whether to retry
   * @throws {LogError} LOST if the stream has lost entry `expectedLast`
   */
  async settle(bytes: Uint8Array, expectedLast: number, goesOn: () => boolean): Promise<SettledEntry> {
    const backoff = new Backoff(this.runtime);
    for (;;) {
      const answer = await this.stream.publish(bytes, expectedLast, PUBLISH_TIMEOUT_MS);
      if (answer.kind === 'stored') return { kind: 'stored', isNew: true };
      if (answer.kind === 'unknown') {
        backoff.hadNoAnswer();
      } else if (answer.last > expectedLast) {
        const found = await this.stream.entryAt(expectedLast + 1).catch(() => undefined);
        if (found !== undefined) {
          if (sameBytes(found, bytes)) return { kind: 'stored', isNew: false };
          return { kind: 'other', bytes: found, last: answer.last };
        }
      } else if (backoff.isMissingFor(this.#lostAfterMs)) {
        throw lostEntry(this.partitionId, expectedLast);
      }
      if (!goesOn()) {
        const reason = answer.kind === 'unknown' ? answer.why : 'its new leader is not ready yet';
        return { kind: 'given-up', reason };
      }
      await backoff.pause();
    }
  }

  /**
   * Verifies that the stream still has the entry that a cursor was read from.
   * @returns the first later entry if the cursor's own entry has been compacted
   * @throws {LogError} LOST if the stream ends before that entry, or has a different batch there
   */
  async prove(
    { entry, hash }: LogCursor,
    goesOn: () => boolean,
  ): Promise<'there' | 'given-up' | StreamEntry> {
    if (entry === 0) return (await this.read(1, 1))[0] ?? 'there';
    const backoff = new Backoff(this.runtime);
    while (goesOn()) {
      const [first] = await this.read(entry, 1);
      if (first !== undefined && first.entry > entry) return first;
      // The replica may lag, so a missing entry is read from the stream's leader, which has all entries.
      const answer = first ?? (await this.#asLeaderHasIt(entry));
      if (answer?.bytes !== undefined) {
        if (sameBytes(decodeEntry(this.partitionId, entry, answer.bytes).hash, hash)) return 'there';
        throw lostEntry(this.partitionId, entry);
      }
      if (answer === undefined) backoff.hadNoAnswer();
      else if (backoff.isMissingFor(this.#lostAfterMs)) throw lostEntry(this.partitionId, entry);
      await backoff.pause();
    }
    return 'given-up';
  }

  /**
   * Reads an entry from the stream's leader, retrying until it responds. Returns undefined if the entry does not exist.
   * @throws {LogError} CLOSED
   */
  async entryAt(entry: number): Promise<Uint8Array | undefined> {
    const backoff = new Backoff(this.runtime);
    for (;;) {
      this.refuseClosed();
      const answer = await this.#asLeaderHasIt(entry);
      if (answer !== undefined) return answer.bytes;
      await backoff.pause();
    }
  }

  /**
   * Reads the oldest entry, retrying until the stream responds. Returns undefined if the stream is empty.
   * @throws {LogError} CLOSED
   */
  async firstEntry(): Promise<StreamEntry | undefined> {
    const backoff = new Backoff(this.runtime);
    for (;;) {
      this.refuseClosed();
      const answer = await this.stream.firstEntry(1).then(
        (first) => ({ first }),
        () => undefined,
      );
      if (answer !== undefined) return answer.first;
      await backoff.pause();
    }
  }

  /**
   * Throws if the log is closed.
   * @throws {LogError} CLOSED
   */
  refuseClosed(): void {
    if (this.closed.aborted) throw new LogError('CLOSED', 'The log is closed.');
  }

  /**
   * Reads consecutive entries from any replica. The result is empty if the replica does not respond. It begins after `from` only
   * if the earlier entries have been compacted.
   */
  async read(from: number, maxBytes = MAX_READ_BYTES): Promise<readonly StreamEntry[]> {
    return (await this.fetch(from, { maxBytes })).entries;
  }

  /** Like `read`, and says whether more entries follow. */
  async fetch(
    from: number,
    { maxBytes = MAX_READ_BYTES, suspectsLoss = false, onEntry }: FetchOptions,
  ): Promise<Fetched> {
    const entries: StreamEntry[] = [];
    const reading = this.#readEach(from, maxBytes, (entry) => {
      entries.push(entry);
      onEntry?.();
    });
    if (suspectsLoss || this.runtime.monotonicMs() < this.#failoverUntilMs) {
      // NATS picks the replica at random, and also picks that of a lost machine. Only the stream's leader is known to live, but it
      // sends one entry at a time, so a replica that responds meanwhile is still preferred.
      const hasResponded = (await withTimeout(reading, this.runtime, FAILOVER_READ_MS)) === true;
      const ofLeader = entries.length === 0 ? await this.#firstOfLeader(from) : undefined;
      if (entries.length === 0) {
        if (suspectsLoss && !hasResponded && ofLeader !== undefined) this.failsOver(SILENT_REPLICA_MS);
        return ofLeader ?? { entries: [], isAtEnd: hasResponded };
      }
    }
    const isWhole = await reading;
    const [first] = entries;
    if (first === undefined) return { entries, isAtEnd: isWhole };
    if (first.entry > from) {
      // The requested entry may have been compacted, or this replica may be rebuilding its data and not have it yet. The stream's
      // leader is asked to find out which.
      const answer = await this.#asLeaderHasIt(from);
      if (answer === undefined) return { entries: [], isAtEnd: false };
      if (answer.bytes !== undefined)
        return { entries: [{ entry: from, bytes: answer.bytes }], isAtEnd: false };
    }
    const gap = entries.findIndex(({ entry }, index) => entry !== first.entry + index);
    if (gap >= 0) return { entries: entries.slice(0, gap), isAtEnd: false };
    // NATS also counts the headers towards the limit, so a read of half the bytes may have been cut off.
    const byteLength = entries.reduce((sum, { bytes }) => sum + bytes.length, 0);
    return { entries, isAtEnd: isWhole && entries.length < MAX_READ_ENTRIES && byteLength < maxBytes / 2 };
  }

  /** Resolves to whether the read has ended without a failure. The entries before a failure are valid. */
  async #readEach(from: number, maxBytes: number, take: (entry: StreamEntry) => void): Promise<boolean> {
    try {
      for await (const entry of this.stream.read(from, maxBytes)) take(entry);
      return true;
    } catch {
      return false;
    }
  }

  /** Resolves to undefined if the request fails. */
  #firstOfLeader(from: number): Promise<Fetched | undefined> {
    return this.stream.firstEntry(from).then(
      (first) => ({ entries: first === undefined ? [] : [first], isAtEnd: first === undefined }),
      () => undefined,
    );
  }

  /** Reads an entry from the stream's leader once. Returns undefined if the request fails. */
  #asLeaderHasIt(entry: number): Promise<{ readonly bytes: Uint8Array | undefined } | undefined> {
    return this.stream.entryAt(entry).then(
      (bytes) => ({ bytes }),
      () => undefined,
    );
  }
}
