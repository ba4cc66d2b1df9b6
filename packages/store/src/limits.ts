/** Every limit of the store. */

/** Longest name of a table, in UTF-8 bytes. */
export const MAX_TABLE_NAME_BYTES = 64;
/** Longest string that is a key as it is, in UTF-16 units; longer ones are keys by their SHA-256. */
export const MAX_PLAIN_KEY_UNITS = 512;
/** Longest value of one entity, in bytes: what LMDB can hold. */
export const MAX_VALUE_BYTES = 0x7fff_ffff - 4096;
/** Changes handed to the writing thread that it has not taken yet, in bytes; a writer waits above it. */
export const MAX_UNWRITTEN_BYTES = 4 * 1024 * 1024;
/**
 * Address space reserved for one environment, in bytes; neither memory nor disk. Far above what a partition
 * holds, since growing the map means mapping everything anew under the feet of the other thread.
 */
export const DEFAULT_MAP_SIZE_BYTES = 64 * 1024 * 1024 * 1024;

/** A checkpoint that has sent more bytes takes long to commit, so checkpoints that begin meanwhile use another thread. */
export const LARGE_CHECKPOINT_BYTES = 8 * 1024 * 1024;

/** How long a read waits for a failed writing thread to close its files, in ms. */
export const MAX_CLOSE_MS = 5_000;

/** A checkpoint within both limits is read whole at a start. A larger one is verified in the background (ADR 4). */
export const MAX_SMALL_CHECKPOINT_ENTRIES = 20_000;
export const MAX_SMALL_CHECKPOINT_BYTES = 16 * 1024 * 1024;

/**
 * What has been read from the mapped file counts as memory of the process. After this many bytes, the next checkpoint ends with
 * mapping the file anew.
 */
export const MAX_MAPPED_BYTES = 16 * 1024 * 1024;

/** A rewrite commits after this many bytes, which bounds its memory and the syncs that compete with the log's. */
export const REWRITTEN_BYTES_PER_COMMIT = 8 * 1024 * 1024;

/** The sizes of the values with which a checkpoint makes LMDB load its list of free pages, in pages (`free-list.ts`). */
export const FREE_LIST_PROBE_PAGES = [8, 16, 32] as const;
