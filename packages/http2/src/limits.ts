/** All limits of the HTTP/2 implementation. */

/**
 * The largest frame payload that this side accepts, in bytes. It is the smallest maximum that HTTP/2 allows (RFC 9113, section
 * 4.2).
 */
export const MAX_FRAME_BYTES = 16_384;

/** The initial flow-control window of a stream or connection, in bytes, until SETTINGS change it (section 6.9.2). */
export const DEFAULT_WINDOW_BYTES = 65_535;

/** The size of HPACK's dynamic table in each direction, in bytes as section 4.1 of RFC 7541 counts them. */
export const HEADER_TABLE_BYTES = 4_096;

/** Largest list of header fields that is read, in bytes as HTTP/2 counts them (section 6.5.2). */
export const MAX_HEADER_LIST_BYTES = 65_536;

/** The maximum size of a compressed header block, in bytes. */
export const MAX_HEADER_BLOCK_BYTES = 65_536;

/**
 * The maximum number of distinct values per header name that the encoder adds to its table. Further values are sent as literals.
 */
export const MAX_INDEXED_VALUES = 8;

/**
 * The encoder counts the distinct values of each header name, to enforce `MAX_INDEXED_VALUES`. It does so for at most this many
 * names.
 */
export const MAX_COUNTED_NAMES = 256;

/** The maximum number of decoded header blocks that are cached while the dynamic table is unchanged. */
export const MAX_KNOWN_BLOCKS = 16;
export const MAX_KNOWN_BLOCK_FIELDS = 16;
export const MAX_KNOWN_BLOCK_BYTES = 64;

/** The number of streams that this side remembers having reset, so that it can ignore their frames that were still in flight. */
export const MAX_LEFT_STREAMS = 256;

/** A paused stream merges its DATA frames into pieces of at least this many bytes, since each piece has an object overhead. */
export const MIN_WAITING_DATA_BYTES = 1_024;

/** The maximum number of unused frame buffers that are pooled for reuse by any connection. */
export const MAX_SPARE_BUFFERS = 16;

/** Frames are written to the socket at the end of the event loop's turn, or as soon as they reach this many bytes. */
export const MAX_GATHERED_BYTES = 64 * 1024;

/**
 * The maximum bytes that may queue at the socket while the peer does not read. Streams are blocked much earlier, so only resets
 * and acknowledgements of pings and settings can reach this limit.
 */
export const MAX_UNSENT_BYTES = 1024 * 1024;

/**
 * The maximum number of consecutive useless frames (empty DATA, PING, PRIORITY, SETTINGS, unknown types) that a peer may send
 * within `USELESS_FRAMES_PERIOD_MS`.
 */
export const MAX_USELESS_FRAMES = 10_000;
export const USELESS_FRAMES_PERIOD_MS = 10_000;

/**
 * The maximum number of CONTINUATION frames per header block, the same as in `node:http2`. The largest accepted header block fits
 * into half as many.
 */
export const MAX_CONTINUATIONS = 8;

/** The timeout for a header block that spans several frames, in ms. No other frame can arrive until the block is complete. */
export const HEADER_BLOCK_TIMEOUT_MS = 10_000;

/** The time that the peer has to read the GOAWAY frame and close the connection, in ms. */
export const FAREWELL_MS = 1_000;

/** The maximum number of requests over one connection, since their stream ids are odd and below 2^31 (section 5.1.1). */
export const MAX_STREAMS = 2 ** 30 - 1;

/**
 * The server's receive window for one request, in bytes. It is large so that big requests need few round trips; the request's
 * handler limits the memory that it keeps.
 */
export const REQUEST_WINDOW_BYTES = 1024 * 1024;

/** The receive window that all streams of a connection share, in bytes. */
export const CONNECTION_WINDOW_BYTES = 2 * 1024 * 1024;
