/** Every bound of the management endpoints, in one place. */

/** Largest body of a request to the management server. */
export const MAX_MANAGEMENT_BODY_BYTES = 64 * 1024;

/** The most memory for all request bodies that are being received or handled, in bytes. */
export const MAX_HELD_BODY_BYTES = 16 * 1024 * 1024;

/** The share of the heap that open requests may take for their objects and headers. */
export const OPEN_REQUESTS_HEAP_SHARE = 1 / 32;

/** The most concurrent connections. Further ones are closed at once. */
export const MAX_CONNECTIONS = 10_000;

/** Time for a request to arrive completely, in ms. */
export const REQUEST_RECEIVE_TIMEOUT_MS = 30_000;

/** The interval at which the checks for liveness are sampled (spec 01 §8.7). */
export const HEALTH_SAMPLE_PERIOD_MS = 5_000;

/** How long a check that was up before may be down until liveness fails (spec 01 §8.7). */
export const MAX_FORGIVEN_DOWNTIME_MS = 300_000;

/** The most characters of a body or a header in the log line of a change. */
export const MAX_LOGGED_TEXT_LENGTH = 2_000;

/**
 * The interval of the progress checks. A stall is reported after `CHECKS_UNTIL_STALLED` failed checks in a row, which take longer
 * than a NATS election.
 */
export const PROGRESS_CHECK_PERIOD_MS = 1_000;
export const CHECKS_UNTIL_STALLED = 10;
