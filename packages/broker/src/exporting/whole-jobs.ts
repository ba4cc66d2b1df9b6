/**
 * Restores the full variables of activated and yielded jobs for one exporter. In the log, such a job only refers to earlier
 * records for its long values (ADR 244).
 * Invariant: the log keeps every record to which a record that is not yet exported may refer.
 */
import type { RecordFilter } from '@grevy/exporter-api';
import { isTrimmed } from '@grevy/log';
import {
  decodeStoredRecords,
  JobVariableReader,
  RECENT_VARIABLES_RECORDS,
  type AnyRecord,
} from '@grevy/protocol';
import { MAX_NOTED_BASES } from '../limits.js';
import type { FeedBatch } from './feed-batch.js';
import type { StoredPosition } from './position-store.js';
import type { RebuildOptions } from './record-source.js';

/**
 * Tells how much of the log an exporter still needs at `position`. Later job records refer back at most to `basePosition` for
 * their variable values.
 */
interface NotedBase {
  readonly position: number;
  /**
   * The position of the oldest record that later job records may refer to. It is undefined if they refer to no record up to
   * `position`.
   */
  readonly basePosition: number | undefined;
}

export function takesJobVariables(filter: RecordFilter): boolean {
  const takesCommands = filter.acceptType('COMMAND') || filter.acceptType('COMMAND_REJECTION');
  return (
    (filter.acceptType('EVENT') && filter.acceptValue('JOB_BATCH')) ||
    (takesCommands && filter.acceptValue('JOB'))
  );
}

export class WholeJobs {
  readonly #options: RebuildOptions;
  #reader = new JobVariableReader();
  /**
   * For several log positions in ascending order, the oldest record to which later job records refer. Several entries are needed,
   * because the exporter acknowledges a position some time after it was read.
   */
  #bases: NotedBase[] = [];
  /** The log position from which records are reread after a restart, to recover the variable values that later jobs refer to. */
  #resumePosition: number | undefined;
  /** Whether the reader has already gone back to the oldest record that a job may refer to. */
  #hasReadAll = false;
  #hasWarned = false;

  constructor(options: RebuildOptions) {
    this.#options = options;
  }

  /**
   * Resumes after a restart. `position` is the exporter's stored log position. Job records after it may refer to earlier records,
   * and `jobsBasePosition` is the position of the oldest of those.
   */
  restore({
    position,
    jobsBasePosition: basePosition,
  }: Pick<StoredPosition, 'position' | 'jobsBasePosition'>): void {
    this.#resumePosition = basePosition;
    this.#bases = [{ position, basePosition }];
  }

  /**
   * Resumes exporting from a position that the exporter's target has reported. Job records after that position may refer to
   * earlier records for their variables. How far back is unknown, so the greatest possible distance is assumed.
   */
  moved(to: number): void {
    this.restore({ position: to, jobsBasePosition: earliestBaseOf(to) });
  }

  /**
   * Returns the position of the oldest record that records after `position` may refer to. Positions must not decrease from call
   * to call.
   */
  baseNeededAfter(position: number): number | undefined {
    while ((this.#bases[1]?.position ?? Infinity) <= position) this.#bases.shift();
    const [noted] = this.#bases;
    const isNeeded = noted?.basePosition !== undefined && noted.basePosition <= position;
    return isNeeded && !this.#options.isLogInMemory ? noted.basePosition : undefined;
  }

  /**
   * Restores the full job variables in a batch. Must be called for every batch of the log, in order.
   * @returns the records that differ from their stored form, by position
   */
  async wholeRecordsOf(batch: FeedBatch): Promise<ReadonlyMap<number, AnyRecord>> {
    if (this.#resumePosition !== undefined) await this.#readAgain(this.#resumePosition, batch);
    this.#resumePosition = undefined;
    let read = this.#read(batch);
    // A job record refers to variables in an earlier record that has not been read. That can happen after the exporter's filter
    // has changed. So reread the log once, from the oldest record that a job may refer to.
    if (!read.isComplete && !this.#hasReadAll) {
      this.#hasReadAll = true;
      await this.#readAgain(earliestBaseOf(batch.firstPosition), batch);
      read = this.#read(batch);
    }
    if (!read.isComplete) this.#warn();
    this.#noteBase(batch.lastPosition);
    return read.records;
  }

  #read(batch: FeedBatch): {
    readonly records: ReadonlyMap<number, AnyRecord>;
    readonly isComplete: boolean;
  } {
    const { missingValues } = this.#reader;
    const records = new Map<number, AnyRecord>();
    for (const stored of batch.logged()) {
      const whole = this.#reader.fromStored(stored);
      if (whole !== stored) records.set(stored.position, whole);
    }
    return { records, isComplete: this.#reader.missingValues === missingValues };
  }

  /**
   * Rebuilds the variable values that jobs may refer to, by rereading the log from `from` up to this batch. If the log was
   * compacted beyond `from`, it reads what is left.
   */
  async #readAgain(from: number | 'start', batch: FeedBatch): Promise<void> {
    this.#reader = new JobVariableReader();
    try {
      await this.#readBefore(from, batch.firstPosition);
    } catch (error) {
      if (!isTrimmed(error)) throw error;
      await this.#readAgain('start', batch);
    }
  }

  async #readBefore(from: number | 'start', endPosition: number): Promise<void> {
    const source = await this.#options.openSource(from);
    try {
      for (;;) {
        const payload = await source.next(endPosition - 1);
        if (payload === undefined) return;
        for (const record of decodeStoredRecords(payload)) this.#reader.fromStored(record);
      }
    } finally {
      await source.close();
    }
  }

  #noteBase(position: number): void {
    const { basePosition } = this.#reader;
    const last = this.#bases.at(-1)?.basePosition;
    // The base position is that of the oldest record to which jobs still refer. It is not added if it is unchanged or the list is
    // full. Skipping it is safe, because the previous, lower base position only keeps more of the log.
    if (last === basePosition || (last !== undefined && this.#bases.length >= MAX_NOTED_BASES)) return;
    this.#bases.push({ position, basePosition });
  }

  #warn(): void {
    if (this.#hasWarned) return;
    this.#hasWarned = true;
    this.#options.logger.warn(
      'The exporter began after the log was compacted, and the log no longer has the values of some variables of running ' +
        'instances. JOB_BATCH ACTIVATED and JOB YIELD records lack these variables until their values are written again.',
    );
  }
}

function earliestBaseOf(position: number): number {
  return Math.max(1, position - RECENT_VARIABLES_RECORDS);
}
