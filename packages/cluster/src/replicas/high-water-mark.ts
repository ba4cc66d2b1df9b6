/**
 * Stores the high-water mark: the position and hash of the newest batch that a replica has read or written. If a log loses its
 * end and then grows again, the same positions hold different records. At a start, comparing the hash reveals that the replica's
 * state does not match such a log.
 */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { failsChecksum, withChecksum, writeFileAtomically } from '@grevy/broker';
import { isTrimmed, systemErrorCode, type LogCursor, type LogWriter, type PartitionLog } from '@grevy/log';
import type { Runtime, Timer } from '@grevy/protocol';
import { afterAligned } from '@grevy/runtime';
import { isObject } from '../jetstream/jetstream-api.js';
import { HIGH_WATER_MARK_PERIOD_MS } from '../limits.js';

export interface HighWaterMark {
  /** The position of the batch's last record. */
  readonly position: number;
  /** The hash of the batch, in base64. */
  readonly hash: string;
}

const FILE = 'seen.json';

export class HighWaterMarkFile {
  #followed: LogCursor | undefined;
  #writer: Pick<LogWriter, 'confirmed'> | undefined;
  #storedPosition = 0;
  #storing: Promise<void> = Promise.resolve();
  #timer: Timer;

  /**
   * Creates the object that stores a partition's high-water mark.
   * @param directory the partition's directory
   */
  constructor(
    private readonly directory: string,
    private readonly runtime: Pick<Runtime, 'after' | 'now'>,
  ) {
    this.#timer = this.#storeLater();
  }

  /**
   * Notes the newest batch that this replica has read as a follower.
   * @param cursor the cursor after a batch that has records
   */
  follows(cursor: LogCursor): void {
    this.#followed = cursor;
    this.#writer = undefined;
  }

  leads(writer: Pick<LogWriter, 'confirmed'>): void {
    this.#writer = writer;
  }

  close(): Promise<void> {
    this.#timer.cancel();
    return this.#store();
  }

  #storeLater(): Timer {
    return afterAligned(this.runtime, HIGH_WATER_MARK_PERIOD_MS, () => {
      this.#timer = this.#storeLater();
      void this.#store();
    });
  }

  #store(): Promise<void> {
    const write = async () => {
      const cursor = this.#writer?.confirmed ?? this.#followed;
      if (cursor === undefined || cursor.position <= this.#storedPosition) return;
      await writeFileAtomically(
        join(this.directory, FILE),
        `${JSON.stringify(withChecksum(highWaterMarkAt(cursor)))}\n`,
      );
      this.#storedPosition = cursor.position;
    };
    // If the write fails, as on a full disk, the previous mark stays, which is still valid.
    this.#storing = this.#storing.then(write).catch(() => undefined);
    return this.#storing;
  }
}

/**
 * Reads the stored high-water mark, or returns undefined if there is none.
 * @throws when the file cannot be read
 */
export async function readHighWaterMark(directory: string): Promise<HighWaterMark | undefined> {
  const file = join(directory, FILE);
  try {
    const highWaterMark: unknown = JSON.parse(await readFile(file, 'utf8'));
    const { position, hash } = isObject(highWaterMark) && !failsChecksum(highWaterMark) ? highWaterMark : {};
    if (typeof position === 'number' && typeof hash === 'string') return { position, hash };
  } catch (error) {
    if (systemErrorCode(error) === 'ENOENT') return undefined;
    if (!(error instanceof SyntaxError)) throw error;
  }
  throw new Error(`${file} is damaged. It only serves to check the log: delete it, and start again.`);
}

/**
 * Whether the log's hash at the position of the high-water mark differs from the hash that the mark has stored. Returns false if
 * that position has been compacted.
 */
export async function hasOtherBatch(log: PartitionLog, highWaterMark: HighWaterMark): Promise<boolean> {
  const end = new AbortController();
  try {
    for await (const { cursor } of log.follow(await log.find(highWaterMark.position), end.signal)) {
      if (cursor.position >= highWaterMark.position)
        return highWaterMarkAt(cursor).hash !== highWaterMark.hash;
    }
  } catch (error) {
    if (!isTrimmed(error)) throw error;
  } finally {
    end.abort();
  }
  return false;
}

function highWaterMarkAt({ position, hash }: LogCursor): HighWaterMark {
  return { position, hash: Buffer.from(hash).toString('base64') };
}
