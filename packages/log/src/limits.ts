/** All limits of the log. Reaching a limit causes an error that names it, never a silent truncation. */

/** Size of one segment file. Trimming and recycling work on whole segments. */
export const SEGMENT_BYTES = 64 * 1024 * 1024;

/** Smallest segment that can be configured: one disk block and room for a batch. */
export const MIN_SEGMENT_BYTES = 4096;

/** Largest payload of one batch. A batch never spans two segments. */
export const MAX_BATCH_PAYLOAD_BYTES = 32 * 1024 * 1024;

/** The maximum number of batches that may wait for the disk. The caller applies back-pressure before this limit is reached. */
export const MAX_APPENDS_IN_FLIGHT = 1024;

/** The maximum bytes of one write and sync, so that a burst cannot delay the earlier batches. */
export const MAX_GROUP_BYTES = 8 * 1024 * 1024;

/** The maximum batches in one vectored write. Each batch needs two buffers, and the usual IOV_MAX is 1024. */
export const MAX_GROUP_BATCHES = 256;

/** The maximum number of zeroed or recycled segment files kept for reuse. Further files are deleted. */
export const MAX_SPARE_SEGMENTS = 2;

/** The smallest read from a segment, in bytes. Reads are small at the end of the log, and double in size during bulk reading. */
export const MIN_READ_BYTES = 16 * 1024;
export const MAX_READ_BYTES = 1024 * 1024;

/** The maximum number of entries in one read of a replicated log. Most reads reach the limit in bytes first. */
export const MAX_READ_ENTRIES = 256;

/**
 * A follower sends its fetch again after `REPEATED_FETCH_MS` without a response, and then also asks the stream's leader. If only
 * that responds, it reads as in a failover for `SILENT_REPLICA_MS`.
 */
export const REPEATED_FETCH_MS = 200;
export const SILENT_REPLICA_MS = 2_000;

/** Bytes of one read while a position is searched in a replicated log. */
export const SEARCH_READ_BYTES = 64 * 1024;

/** The size of each read while recovery scans the bytes after the end of the log. */
export const SCAN_BYTES = 4 * 1024 * 1024;

/**
 * The minimum time between two writes of the file that notes how much of the log is durable (durable-note.ts). After a crash,
 * that file may be out of date by this period.
 */
export const DURABLE_NOTE_PERIOD_MS = 100;

/** The default capacity of an in-memory log, in bytes of records. */
export const MAX_MEMORY_LOG_BYTES = 1024 * 1024 * 1024;

/** Writes of at most this many bytes are synchronous, and block the thread. */
export const MAX_BLOCKING_WRITE_BYTES = 64 * 1024;

/**
 * The maximum number of unconfirmed entries that a leader may have in a replicated stream. A new leader relies on this number to
 * fence off the old leader's entries that are still in flight. All versions must therefore agree on it, which makes it part of
 * the log format.
 */
export const MAX_STREAM_APPENDS_IN_FLIGHT = 8;

/** The time after which an unacknowledged entry is resent to learn its outcome. A response lost in an election never arrives. */
export const PUBLISH_TIMEOUT_MS = 1000;

/**
 * The first backoff between retries of a request to the stream. It doubles up to `MAX_RETRY_MS`, which can therefore add to the
 * pause of an election.
 */
export const MIN_RETRY_MS = 20;
export const MAX_RETRY_MS = 100;

/**
 * During a failover, the stream's leader is asked for an entry that no replica has sent after `FAILOVER_READ_MS`. That lasts for
 * `FAILOVER_MS` after an attempt to lead, which is longer than NATS takes to notice a lost machine.
 */
export const FAILOVER_READ_MS = 10;
export const FAILOVER_MS = 15_000;

/**
 * An entry counts as lost after the stream's leader has lacked it for this long. A new leader may need time to apply its entries.
 */
export const LOST_AFTER_MS = 30_000;

/** The interval at which a reader polls for new entries while its broker announces none. */
export const IDLE_READ_MS = 1000;

/** The delay before an announced entry is read again if the queried replica does not have it yet. */
export const BEHIND_READ_MS = 5;

/** The maximum bytes of new entries buffered for a busy exporter. Beyond this, it reads them from the stream. */
export const MAX_TAIL_BYTES = 16 * 1024 * 1024;

/** How long a closing log waits for an unresponsive stream. */
export const CLOSE_TIMEOUT_MS = 5000;

/** Pause before a write that has found the disk full is retried. */
export const FULL_DISK_RETRY_MS = 250;

/** The bytes of the log that the background check for damage (the scrub) reads between two pauses. */
export const VERIFIED_BYTES_PER_STEP = 256 * 1024;
