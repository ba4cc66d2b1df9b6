/** The limits of the exporter of traces. */

/** Start times that a partition remembers before it merges old ones. They take about 4 bytes each when they are stored. */
export const MAX_START_TIMES = 6_000;

/** After that, a span may start too early by this share of its duration. It leaves fewer than 5,000 start times for 30 years. */
export const START_TIME_TOLERANCE = 0.01;

/** Characters of an error message that a span has. */
export const MAX_ERROR_MESSAGE_LENGTH = 2_000;

/** Characters of the endpoint's error response that are reported. */
export const MAX_REASON_LENGTH = 500;
