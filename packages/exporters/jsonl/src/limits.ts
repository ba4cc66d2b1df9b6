/** Every limit of this exporter, in one place. */

/** Bytes that are gathered before they are written. */
export const MAX_GATHERED_BYTES = 256 * 1024;

/** How long a writer waits for the lock of the file, and how often it tries to get it. */
export const LOCK_TIMEOUT_MS = 10_000;
export const LOCK_RETRY_MS = 2;

/** The maximum number of digits in a rotated file's suffix. A longer suffix is taken to be the date on a user's copy. */
export const MAX_ROTATION_DIGITS = 7;
