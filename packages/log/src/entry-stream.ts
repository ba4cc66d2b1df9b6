/**
 * The storage interface of a replicated log: a stream of numbered entries that all replicas agree on. It is implemented by NATS
 * JetStream and by the simulator.
 */
export interface EntryStream {
  /**
   * Stores the bytes as entry `expectedLast + 1` if the stream ends at `expectedLast`. The promise settles within about
   * `timeoutMs`.
   */
  publish(bytes: Uint8Array, expectedLast: number, timeoutMs: number): Promise<PublishOutcome>;
  /** Reads an entry from the stream's leader. Returns undefined if the entry does not exist. */
  entryAt(entry: number): Promise<Uint8Array | undefined>;
  /** Reads the oldest entry at or after `from` from the stream's leader. Returns undefined if there is none. */
  firstEntry(from: number): Promise<StreamEntry | undefined>;
  /**
   * Reads at most `MAX_READ_ENTRIES` from any replica, up to its end. The replica may lag, and may still lack older entries
   * too. It may even be on a lost machine, and the read then fails after a timeout.
   */
  read(from: number, maxBytes: number): AsyncIterable<StreamEntry>;
  purgeBefore(entry: number): Promise<void>;
}

export interface StreamEntry {
  readonly entry: number;
  readonly bytes: Uint8Array;
}

export type PublishOutcome =
  | { readonly kind: 'stored'; readonly entry: number }
  /** The stream does not end at the expected entry. `last` is the last entry that the responding replica knows. */
  | { readonly kind: 'mismatch'; readonly last: number }
  /** The outcome is unknown, so the entry may or may not have been stored. */
  | { readonly kind: 'unknown'; readonly why: string };
