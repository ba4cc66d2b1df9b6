/** The limits of the exporter of traces. */

/**
 * The number of span start times that the exporter keeps per partition before it merges old ones to save memory. Each takes about
 * 4 bytes when it is stored.
 */
export const MAX_START_TIMES = 6_000;

/**
 * To save memory, the exporter merges the stored start times of old spans, so a span may be reported as starting too early. This
 * is the largest such error, as a fraction of the span's duration. At this tolerance, fewer than 5,000 stored times cover 30
 * years.
 */
export const START_TIME_TOLERANCE = 0.01;

/** The maximum length of the error message in a span, in characters. */
export const MAX_ERROR_MESSAGE_LENGTH = 2_000;

/** Characters of the endpoint's error response that are reported. */
export const MAX_REASON_LENGTH = 500;
