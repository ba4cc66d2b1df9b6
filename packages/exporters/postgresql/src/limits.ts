/** Every bound of the exporter, in one place. */

/** Connections of one broker. Its partitions share them. */
export const MAX_CONNECTIONS = 4;

/** How often a leader checks its change feed. */
export const POLL_PERIOD_MS = 500;

/** How often an idle leader confirms its row of `export_status`, and how often a follower reads that row. */
export const HEARTBEAT_PERIOD_MS = 3_000;

/** A restored installation takes a schema back only after nobody has confirmed it for this long. */
export const LEASE_MS = 10_000;

/** Each acknowledgement is a write to the read model, which makes its own writer drop its cache. */
export const ACKNOWLEDGEMENT_PERIOD_MS = 5_000;

/** The pauses after consecutive failures. The last one is repeated. */
export const RETRY_PAUSES_MS = [250, 1_000, 2_000, 5_000] as const;

/** Consecutive failures after which the export counts as blocked. A single one is usual after a restart of PostgreSQL. */
export const FAILURES_BEFORE_BLOCKED = 2;

/**
 * A backlog is given up only if it stays too long for a grace period. Retention then gets the same time before the change feed holds
 * it back again. The period is `maxOutage`, within these bounds.
 */
export const MIN_OUTAGE_GRACE_MS = 2 * ACKNOWLEDGEMENT_PERIOD_MS;
export const MAX_OUTAGE_GRACE_MS = 600_000;

/** Unless the URL has `connect_timeout`. */
export const CONNECT_TIMEOUT_MS = 10_000;

/** PostgreSQL cancels a statement after this time. The exporter drops a connection that stays silent a little longer. */
export const STATEMENT_TIMEOUT_MS = 120_000;
export const RESPONSE_TIMEOUT_MS = STATEMENT_TIMEOUT_MS + 5_000;

/** How long a statement waits for a lock. */
export const LOCK_TIMEOUT_MS = 10_000;

/** PostgreSQL ends the transaction of a frozen broker after this time, so that the next leader gets its locks. */
export const IDLE_TRANSACTION_TIMEOUT_MS = 30_000;

/** How long a stopping server exports its last changes. */
export const DRAIN_TIMEOUT_MS = 3_000;

/** The pause before a thread that has died is started again. */
export const THREAD_RESTART_PAUSE_MS = 5_000;

/** The young generation of the thread's heap. */
export const YOUNG_GENERATION_MB = 8;

/** Keys that one transaction of a full copy reads, besides the changes. */
export const COPIED_KEYS_PER_STEP = 10_000;

/** Rows that one statement removes from a table. */
export const ROWS_PER_REMOVAL = 5_000;

/** Process instances that one statement removes, with all of their rows. */
export const INSTANCES_PER_REMOVAL = 500;

/** Retention runs twice within its duration, as far as these bounds allow. */
export const MIN_RETENTION_PERIOD_MS = 1_000;
export const MAX_RETENTION_PERIOD_MS = 60_000;

/** Process instances whose starts are compared to recognize an installation. */
export const COMPARED_INSTANCES = 100;

/** The digits that `numeric` has before and after the decimal point. A number with more becomes a string. */
export const MAX_INTEGER_DIGITS = 131_072;
export const MAX_FRACTION_DIGITS = 16_383;

/** PostgreSQL parses JSON recursively. Its default stack holds this depth. A deeper value is left out. */
export const MAX_JSON_DEPTH = 4_096;

/** A `jsonb` value has at most 256 MB, and a character of JSON takes up to 8 bytes there. A longer value is left out. */
export const MAX_JSON_CHARACTERS = 30_000_000;

/** PostgreSQL silently shortens a longer name. */
export const MAX_NAME_BYTES = 63;
