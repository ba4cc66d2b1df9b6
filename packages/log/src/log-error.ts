/** The errors of a log. Callers branch on `code`, and the message explains what happened and what to do. */
import { InvariantError } from '@grevy/protocol';
import { messageOf } from '@grevy/protocol/message-of';

export type LogErrorCode =
  /** Another leader has taken over. The caller must step down and drop its unconfirmed appends. */
  | 'FENCED'
  /** No space is left. The log has stopped. */
  | 'DISK_FULL'
  /** A write or a sync failed. The log has stopped: what is on the disk is no longer certain. */
  | 'IO_FAILED'
  /** Bytes that had been acknowledged are damaged or missing. */
  | 'CORRUPT'
  /** The log no longer has a batch that was already read from it, or has a different batch in its place. */
  | 'LOST'
  /** The log was written by a newer version of Grevy. */
  | 'NEWER_FORMAT'
  | 'CLOSED'
  /** The batch does not continue the log. */
  | 'OUT_OF_ORDER'
  | 'TOO_LARGE'
  | 'TOO_MANY_IN_FLIGHT'
  /** The position lies before the oldest batch that is kept. */
  | 'TRIMMED';

export class LogError extends Error {
  override readonly name: string = 'LogError';

  constructor(
    readonly code: LogErrorCode,
    message: string,
    options?: ErrorOptions,
  ) {
    super(message, options);
  }
}

/** Where a damaged log stops being readable. */
export interface CorruptionLocation {
  /** File name of the segment. */
  readonly segment: string;
  /** Byte offset of the bad batch in that file. */
  readonly offset: number;
  /** Position of the first record that cannot be read. */
  readonly position: number;
}

export class CorruptLogError extends LogError {
  override readonly name = 'CorruptLogError';

  constructor(
    readonly location: CorruptionLocation,
    readonly problem: string,
  ) {
    super(
      'CORRUPT',
      `The log is damaged in ${location.segment} at byte ${location.offset}, position ${location.position}: ${problem}. ` +
        'Records that had been acknowledged cannot be read, so nothing is skipped and the partition does not start. ' +
        'Restore the data directory from a backup or a replica.',
    );
  }
}

/**
 * Wraps a file system error in a `LogError`. An `InvariantError` is returned unchanged, because a bug must not look like a failed
 * disk.
 */
export function ioError(action: string, cause: unknown): LogError | InvariantError {
  if (cause instanceof LogError || cause instanceof InvariantError) return cause;
  const text = messageOf(cause);
  return isDiskFull(cause)
    ? new LogError(
        'DISK_FULL',
        `No space is left while ${action} (${text}). The log has stopped; free space on the disk and restart.`,
        { cause },
      )
    : new LogError(
        'IO_FAILED',
        `The disk failed while ${action} (${text}). The log has stopped, nothing more is acknowledged; check the disk and restart.`,
        { cause },
      );
}

/** The code of a system error, such as `ENOENT`. */
export function systemErrorCode(error: unknown): string | undefined {
  return error instanceof Error && 'code' in error && typeof error.code === 'string' ? error.code : undefined;
}

/** Returns a handler of errors that returns `value` if the file does not exist, and throws any other error. */
export function whenMissing<T>(value: T): (error: unknown) => T {
  return (error) => {
    if (systemErrorCode(error) === 'ENOENT') return value;
    throw error;
  };
}

export function isDiskFull(error: unknown): boolean {
  const code = systemErrorCode(error);
  return code === 'ENOSPC' || code === 'EDQUOT' || code === 'EFBIG';
}

/** Returns whether the error means that the requested position has been compacted. */
export function isTrimmed(error: unknown): boolean {
  return error instanceof LogError && error.code === 'TRIMMED';
}
