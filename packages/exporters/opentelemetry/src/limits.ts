/** The limits of the exporter of traces. */

/** The number of start times that a partition keeps before it merges old ones. Each takes about 4 bytes when it is stored. */
export const MAX_START_TIMES = 6_000;

/**
 * Merging start times may make a span start too early by at most this fraction of its duration. With this tolerance, 30 years
 * need fewer than 5,000 start times.
 */
export const START_TIME_TOLERANCE = 0.01;

/** The maximum length of the error message in a span, in characters. */
export const MAX_ERROR_MESSAGE_LENGTH = 2_000;

/** Characters of the endpoint's error response that are reported. */
export const MAX_REASON_LENGTH = 500;
