/** Every limit of the store. */

/** Longest name of a table, in UTF-8 bytes. */
export const MAX_TABLE_NAME_BYTES = 64;
/** The longest string that is used directly as a key, in UTF-16 units. Longer strings are replaced by their SHA-256 hash. */
export const MAX_PLAIN_KEY_UNITS = 512;
/** Longest value of one entity, in bytes: what LMDB can hold. */
export const MAX_VALUE_BYTES = 0x7fff_ffff - 4096;
/** The maximum bytes of changes that may be queued for the writer thread. Above this limit, `write` waits. */
export const MAX_UNWRITTEN_BYTES = 4 * 1024 * 1024;
/**
 * The address space reserved for one environment, in bytes, which uses neither memory nor disk. It far exceeds a partition's
 * size, because growing the map would remap it while the other thread is using it.
 */
export const DEFAULT_MAP_SIZE_BYTES = 64 * 1024 * 1024 * 1024;

/** If checkpoints wait for a writer thread and none has become free for this long, in ms, another thread is started. */
export const MAX_WAIT_FOR_WRITER_MS = 250;

/** How long a read or an exit waits for a writer thread to close its files, in ms. */
export const MAX_CLOSE_MS = 5_000;

/**
 * A checkpoint with at most this many entries and `MAX_SMALL_CHECKPOINT_BYTES` is fully verified at startup. A larger one is
 * verified in the background (ADR 4).
 */
export const MAX_SMALL_CHECKPOINT_ENTRIES = 20_000;
export const MAX_SMALL_CHECKPOINT_BYTES = 16 * 1024 * 1024;

/**
 * Pages read from the mapped file count as the process's memory. After this many bytes, the file is remapped at the end of the
 * next checkpoint.
 */
export const MAX_MAPPED_BYTES = 16 * 1024 * 1024;

/**
 * A rewrite of the store's file commits after this many bytes. That limits its memory use, and keeps each disk sync small,
 * because those syncs compete with the log's.
 */
export const REWRITTEN_BYTES_PER_COMMIT = 8 * 1024 * 1024;

/**
 * A checkpoint writes dummy values to make LMDB load its list of free pages (`free-list.ts`). These are their sizes, in pages.
 */
export const FREE_LIST_PROBE_PAGES = [8, 16, 32] as const;
