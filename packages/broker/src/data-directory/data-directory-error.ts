/** Why a data directory cannot be used. The message says what to do. */

export type DataDirectoryErrorCode =
  /** Another running process has locked the directory. */
  | 'LOCKED'
  /** The directory was created with a different number of partitions. */
  | 'OTHER_PARTITION_COUNT'
  /** The directory was written by a newer version of Grevy. */
  | 'NEWER_FORMAT'
  | 'CORRUPT'
  /** The directory's logs have moved into a cluster, but the broker was started as a single broker. */
  | 'CONVERTED'
  /** The directory was written by Zeebe. */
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
