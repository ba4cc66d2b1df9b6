/** Constants for column values, which the read model's tables and its queries share. */

/**
 * The size of each partition's key range. The keys of partition 1 begin at this number, and those of partition 2 at twice this
 * number.
 */
export const KEYS_PER_PARTITION = 2 ** 45;

/** The value that replaces a missing date where rows without a date are sorted last. */
export const NO_DATE_MS = Number.MAX_SAFE_INTEGER;

/** The length of an hour. Counters identify an hour by the number of hours since 1970. */
export const HOUR_MS = 3_600_000;
