/** Every limit of this exporter, in one place. */

/** Bytes that are gathered before they are written. */
export const MAX_GATHERED_BYTES = 256 * 1024;

/** How long a writer waits for the lock of the file, and how often it tries to get it. */
export const LOCK_TIMEOUT_MS = 10_000;
export const LOCK_RETRY_MS = 2;

/** Digits in the number of a rotated file. A longer suffix is the date in the name of somebody's copy. */
export const MAX_ROTATION_DIGITS = 7;
