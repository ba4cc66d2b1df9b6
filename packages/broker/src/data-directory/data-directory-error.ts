/** Why a data directory cannot be used. The message says what to do. */

export type DataDirectoryErrorCode =
  /** It belongs to another running process. */
  | 'LOCKED'
  /** It was created with another number of partitions. */
  | 'OTHER_PARTITION_COUNT'
  /** Written by a newer version of this software. */
  | 'NEWER_FORMAT'
  | 'CORRUPT'
  /** Its logs have moved into a cluster, and the broker runs alone. */
  | 'CONVERTED'
  /** Zeebe itself has written it. */
  | 'OF_ZEEBE';

export class DataDirectoryError extends Error {
  override readonly name = 'DataDirectoryError';

  constructor(
    readonly code: DataDirectoryErrorCode,
    message: string,
  ) {
    super(message);
  }
}
