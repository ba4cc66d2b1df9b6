/** All limits of the protocol. Code that enforces a limit names the limit in its error. */

/** Highest partition id. A key must stay an exact JavaScript number: partition * 2^45 + counter < 2^53. */
export const MAX_PARTITIONS = 255;

/** Highest counter of a key: 2^45 - 1, which lasts 11 years at 100,000 keys a second. */
export const MAX_KEY_COUNTER = 2 ** 45 - 1;

/**
 * The maximum number of combinations of set fields for which an object schema caches JSON text. Real records have about a dozen.
 */
export const MAX_REMEMBERED_FORMS = 500;

/** Longest string or byte field the binary codec accepts when it decodes. */
export const MAX_DECODED_LENGTH_BYTES = 64 * 1024 * 1024;

/**
 * The maximum number of characters of a number in a variable. A longer integer is rejected, and a longer decimal is rounded to a
 * double.
 */
export const MAX_NUMBER_LENGTH = 1_000;

/** The maximum length of the ID of a user, client, group, role, tenant or mapping rule. */
export const MAX_IDENTITY_ID_LENGTH = 256;

/** The maximum length of the ID of a tenant that Grevy does not store, as in Camunda 8.3. */
export const MAX_TENANT_ID_LENGTH = 31;

/** An error message quotes at most this many characters of a client's input. Longer input is truncated and ends in `...`. */
export const MAX_ECHOED_INPUT_LENGTH = 2_000;

/** A packet of a remote bus accepts no further entries once it has this many bytes. */
export const MAX_PACKET_BYTES = 1024 * 1024;

/** A message bus starts to delay and batch commands once the receiver has at least this many commands in flight. */
export const MIN_COMMANDS_TO_GATHER = 16;

/**
 * A message bus delays commands in order to batch them. The delay is this value times the number of commands that the receiver is
 * still working on. The value is roughly the time that a partition needs for one command.
 */
export const GATHERING_MS_PER_COMMAND = 0.1;

/** The longest time for which the message bus delays commands in order to batch them. */
export const MAX_GATHERING_MS = 25;

/** The maximum number of entries in a packet of the message bus. The packet's count field has 16 bits. */
export const MAX_PACKET_ENTRIES = 2 ** 16 - 1;

/** The furthest that a clock can be moved from 1970, in milliseconds. This is the range of a `Date`. */
export const MAX_EPOCH_MS = 8_640_000_000_000_000;

/**
 * The log is divided into windows of this many records. The first update of a long list in a window writes the whole list, and
 * later updates write only one item (ADR 244). Readers of stored logs rely on this number, so it must not change.
 */
export const LIST_WINDOW_RECORDS = 250_000;

/** The number of distinct sender permissions that a reader of the log caches in parsed form. */
export const MAX_CACHED_PERMISSIONS = 16;

/**
 * The minimum length of a JSON text that the log stores as a reference to an earlier copy (ADR 244). Stored logs rely on this
 * number.
 */
export const MIN_SHARED_JSON_LENGTH = 48;

/**
 * A job record may refer to a variable value in an earlier log record instead of repeating it (ADR 244). These numbers limit how
 * far back that value may lie: at most `RECENT_VARIABLES_RECORDS` records, and at most `RECENT_VARIABLES_LENGTH` characters of
 * long values, where each value counts `RECENT_VARIABLE_OVERHEAD` extra characters. Stored logs rely on these numbers, so they
 * must not change.
 */
export const RECENT_VARIABLES_RECORDS = 250_000;
export const RECENT_VARIABLES_LENGTH = 16 * 1024 * 1024;
export const RECENT_VARIABLE_OVERHEAD = 256;

/**
 * An import adds this gap to the highest key counter of the source cluster, so that the keys of the two clusters cannot collide
 * even if the source keeps running.
 */
export const IMPORT_KEY_GAP = 2 ** 36;

/**
 * After a restore, the positions of a log may jump ahead (ADR 76). Each jump is larger than this number, so a larger distance
 * between two positions is taken to be a jump. Real records are unlikely to span that distance, because they would need 400 GB.
 */
export const MIN_SKIPPED_POSITIONS = 2_000_000_000;

/** The upper limits of a job policy: the longest backoff or rate period, the largest backoff factor, and the largest count. */
export const MAX_JOB_POLICY_DURATION_MS = 366 * 24 * 3_600_000;
export const MAX_JOB_BACKOFF_FACTOR = 100;
export const MAX_JOB_POLICY_COUNT = 1_000_000_000;

/**
 * The maximum length of the job type, process ID and element ID of a job policy. It keeps the response that lists all policies
 * small.
 */
export const MAX_JOB_POLICY_ID_LENGTH = 500;

/** When a job handler throws, the job's error message shows at most this many nested causes. */
export const MAX_ERROR_CAUSES = 8;

/**
 * A failed job's error message lists at most this many validation issues or properties of a thrown object, and counts the rest.
 */
export const MAX_ERROR_ITEMS = 20;

/** When a thrown object is not an `Error`, the error message shows this many levels of its nested objects. */
export const MAX_THROWN_OBJECT_DEPTH = 2;

/**
 * The maximum number of incidents that one variable correction may cover. The correction recomputes the variables of the
 * incidents' elements, and all of those must fit into one batch of records.
 */
export const MAX_CORRECTED_INCIDENTS = 5_000;

/** The maximum number of variable edits in one request. */
export const MAX_VARIABLE_EDITS = 1_000;

/** The maximum number of steps (field names and list positions) in the path of a variable edit. */
export const MAX_PATH_STEPS = 64;

/** The maximum length of the idempotency key of a request that starts a process instance. */
export const MAX_IDEMPOTENCY_KEY_LENGTH = 255;

/** The total size of the files whose results `file-cache.ts` keeps. Their models take many times as much memory. */
export const MAX_CACHED_FILE_BYTES = 8 * 1024 * 1024;
