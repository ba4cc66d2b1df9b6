/** The records that an installation has exported, wherever they are kept (spec 37 §2 B). A source is only read. */
import type { AnyRecord, ValueType } from '@grevy/protocol';
import type { Finding } from '../bundle/bundle-item.js';

export interface RecordSource {
  /** The partitions that have records, in ascending order. */
  readonly partitions: readonly RecordedPartition[];
  /**
   * The records of a partition in the order of their positions, each once: events, and commands if they were exported.
   * It may be called any number of times, and always ends at the partition's `lastPosition`.
   * @throws UnreadableSource
   */
  read(partitionId: number, selection?: RecordSelection): AsyncIterable<AnyRecord>;
  /** Returns the findings about missing or unknown records so far. Call it after reading all partitions. */
  findings(): readonly Finding[];
  /** Returns the time at which the last day with missing records ends, or 0 if no records are known to be missing. */
  lastGapMs?(): number;
  close(): void;
}

export interface RecordedPartition {
  readonly partitionId: number;
  /** The partition's last position at the time when the source was opened. */
  readonly lastPosition: number;
}

export interface RecordSelection {
  /** Selects only the records after this position. */
  readonly afterPosition?: number | undefined;
  /** Selects only these value types. A filtered read adds no findings about missing records. */
  readonly valueTypes?: readonly ValueType[] | undefined;
  /**
   * Is called before each record to which the source's exporter has given a sequence number. `sign` says whether earlier records
   * of that value type are missing.
   */
  readonly onSequence?: ((sign: SequenceSign, valueType: string) => void) | undefined;
}

/**
 * A record's place in the sequence of its value type: the first ever exported (`first`), the first still available (`late`), the
 * first after a gap (`gap`), or simply the next.
 */
export type SequenceSign = 'first' | 'late' | 'gap' | 'next';

export const ROUNDED_KEYS =
  'A tool such as jq has rounded the keys, which exceed 2^53 from partition 4 on. Copy the data again without that tool';

/** The error for a source that cannot be read. Its message names the source, the cause and the remedy. */
export class UnreadableSource extends Error {
  override readonly name = 'UnreadableSource';
}

/** A record that has not been parsed yet. */
export interface RecordText {
  readonly position: number;
  /** The record as canonical JSON. */
  readonly json: string;
}

/** A store of exported records, which is either a set of files or a search server. */
export interface RecordStore {
  readonly partitions: readonly RecordedPartition[];
  readonly findings: readonly Finding[];
  /** Yields a partition's records in the order of their positions. A position may occur more than once. */
  read(partitionId: number, selection: RecordSelection): AsyncIterator<RecordText> | Iterator<RecordText>;
  close(): void;
}
