/** Every bound of the framing, in one place. */

/** Largest payload of a frame that is read, in bytes: the least that HTTP/2 allows (RFC 9113, section 4.2). */
export const MAX_FRAME_BYTES = 16_384;

/** Bytes that a stream, or a connection, may have unread before SETTINGS say otherwise (section 6.9.2). */
export const DEFAULT_WINDOW_BYTES = 65_535;

/** Memory of the header compression in each direction, in bytes as section 4.1 of RFC 7541 counts them. */
export const HEADER_TABLE_BYTES = 4_096;

/** Largest list of header fields that is read, in bytes as HTTP/2 counts them (section 6.5.2). */
export const MAX_HEADER_LIST_BYTES = 65_536;

/** Largest list of header fields as it travels, compressed. */
export const MAX_HEADER_BLOCK_BYTES = 65_536;

/** Different values of one header field that the compression keeps; one that changes more often goes as it is. */
export const MAX_INDEXED_VALUES = 8;

/** Names of header fields whose values are counted for that. */
export const MAX_COUNTED_NAMES = 256;

/** Blocks of header fields that are remembered with what they mean while the compression's memory does not change. */
export const MAX_KNOWN_BLOCKS = 16;
export const MAX_KNOWN_BLOCK_FIELDS = 16;
export const MAX_KNOWN_BLOCK_BYTES = 64;

/** Streams that this side has reset and still knows, so that it ignores what was on its way. */
export const MAX_LEFT_STREAMS = 256;

/** A paused stream joins the data of its frames until a piece has so many bytes, since each piece costs objects. */
export const MIN_WAITING_DATA_BYTES = 1_024;

/** Buffers for frames that are kept for the next connection that writes. */
export const MAX_SPARE_BUFFERS = 16;

/** Frames are handed to the socket at the end of the turn, or when they are so many bytes. */
export const MAX_GATHERED_BYTES = 64 * 1024;

/**
 * Bytes that may wait at the socket because the other side does not read. Streams stop long before; what is left are answers
 * to pings and settings, and resets.
 */
export const MAX_UNSENT_BYTES = 1024 * 1024;

/**
 * Frames without use that a connection may bring one after the other within the period, in ms: empty DATA, PING, PRIORITY,
 * SETTINGS, unknown ones.
 */
export const MAX_USELESS_FRAMES = 10_000;
export const USELESS_FRAMES_PERIOD_MS = 10_000;

/** Frames in which a list of header fields goes on. The largest list fits into half as many; the platform allows 8, too. */
export const MAX_CONTINUATIONS = 8;

/** Time for header fields that come in several frames, in ms: nothing else can be said meanwhile. */
export const HEADER_BLOCK_TIMEOUT_MS = 10_000;

/** How long the other side has to read why it is left, and to close the connection, in ms. */
export const FAREWELL_MS = 1_000;

/** Requests over one connection: their ids are odd and below 2^31 (section 5.1.1). */
export const MAX_STREAMS = 2 ** 30 - 1;

/**
 * Bytes of one request that may be on their way to a server: large ones need few round trips. Whoever serves them bounds what
 * it keeps.
 */
export const REQUEST_WINDOW_BYTES = 1024 * 1024;

/** Bytes that all streams of a connection together may have on their way to this side. */
export const CONNECTION_WINDOW_BYTES = 2 * 1024 * 1024;
