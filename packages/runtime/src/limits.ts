/** Every limit of the code that reads from the network, and of housekeeping, in one place. */

/** Smallest buffer into which chunks are copied, in bytes. */
export const MIN_ACCUMULATOR_BYTES = 64;

/**
 * The maximum number of received chunks that are kept by reference instead of being copied. Each such chunk may keep a socket's
 * whole read buffer in memory.
 */
export const MAX_BORROWED_CHUNKS = 256;

/**
 * The maximum number of pipelined HTTP/1 requests that await a response on one connection. With more, the connection is closed.
 */
export const MAX_PIPELINED_REQUESTS = 64;

/** Header fields of an HTTP/1 request that are read; Node.js ignores further ones. */
export const MAX_HEADER_FIELDS = 256;

/** The heap memory in bytes that the objects of an open HTTP/1 request take, without its headers. */
export const HTTP_REQUEST_OVERHEAD_BYTES = 4 * 1024;

/** The heap memory in bytes that a header field takes besides its text. */
export const HEADER_FIELD_OVERHEAD_BYTES = 128;

/** The server reads this much of a rejected body, so that the client gets the response. Beyond that, it closes the connection. */
export const MAX_DISCARDED_BODY_BYTES = 64 * 1024 * 1024;

/** Redirects that one outgoing request follows. */
export const MAX_REDIRECTS = 10;

/**
 * The longest pause that a server can ask for with `Retry-After`. It is limited because the log cannot be compacted while an
 * exporter pauses.
 */
export const MAX_REQUESTED_PAUSE_MS = 10 * 60_000;

/** How long an unused outgoing connection is kept. Many servers close theirs after five seconds. */
export const IDLE_CONNECTION_MS = 4_000;

/** Time to connect to a proxy and to get a tunnel, unless the request has a shorter timeout. */
export const PROXY_TIMEOUT_MS = 120_000;

/** How long the token service of AWS may stay silent when a role is assumed. */
export const AWS_CREDENTIALS_TIMEOUT_MS = 5_000;

/** The number of similar warnings or errors that are logged in each period. Further lines are only counted. */
export const SIMILAR_LINES_PER_PERIOD = 10;
export const LOG_PERIOD_MS = 60_000;

/**
 * Similar log lines are rate-limited as a group. This is the maximum number of groups per period; all further lines share one
 * limit.
 */
export const MAX_KINDS_OF_LINES = 500;

/** For rate limiting, two log lines count as similar if this many characters at their beginning are equal. */
export const MAX_LINE_KIND_LENGTH = 1_000;

/** The maximum total length of the keys of one `BoundedMap`. Clients choose many of these keys, such as the names of workers. */
export const MAX_MAP_KEYS_LENGTH = 8 * 1024 * 1024;

/**
 * The largest reservation that counts as small. A `FairBudget` counts an owner's small reservations separately from its large
 * ones.
 */
export const MAX_SMALL_RESERVATION_BYTES = 64 * 1024;

/** How long a rename waits on Windows for others to close the file, and the pause between its attempts. */
export const RENAME_TIMEOUT_MS = 5_000;
export const RENAME_RETRY_MS = 20;

/** A multipart form is parsed in slices of this size, so that parsing ends soon after the last allowed part. */
export const FORM_SLICE_BYTES = 16 * 1024;

/** The longest multipart boundary that the splitter accepts. RFC 2046 §5.1.1 allows 70 characters. */
export const MAX_FORM_BOUNDARY_LENGTH = 252;

/** How long a library may keep processing the data that it has received, after its socket has closed. */
export const CLOSED_SOCKET_GRACE_MS = 1_000;

/** The share of one core that a housekeeping task may use, and how much work it may do before its first pause. */
export const HOUSEKEEPING_BUDGETS = {
  /** A backup gets the largest share so that it finishes soon, because the log cannot be compacted while it runs. */
  backup: { share: 0.5, burstMs: 100 },
  /**
   * The budget for transferring snapshots. It amounts to 25 MB/s, so most network and disk capacity remains for replicating the
   * log.
   */
  snapshot: { share: 0.1, burstMs: 4 },
  scrub: { share: 0.05, burstMs: 10 },
  erasure: { share: 0.02, burstMs: 1_000 },
  /**
   * For retention, only the search for expired rows is throttled. The deletions have their own pace in the read model, because
   * they have to keep up with any load.
   */
  retention: { share: 0.005, burstMs: 0 },
} as const;

/**
 * The estimated CPU time of each unit of background work, in ms. The time is estimated from counted work and not measured,
 * because a measurement would include the time spent waiting.
 */
export const HOUSEKEEPING_COSTS_MS = {
  /** The estimated CPU time, in ms, for copying and checking one byte in native code. */
  copiedBytes: 4 / 2 ** 20,
  /** The estimated CPU time, in ms, for hashing one byte in JavaScript. */
  hashedBytes: 16 / 2 ** 20,
  /** The estimated CPU time, in ms, for one SQLite row, including its lookup in each index. */
  rows: 0.02,
  /**
   * The estimated CPU time, in ms, per row of a table scan. The next two entries give the time per scanned byte and per scanned
   * index entry.
   */
  scannedRows: 0.003,
  scannedBytes: 4 / 2 ** 20,
  indexEntries: 0.001,
  /** The estimated CPU time, in ms, for parsing one SQLite page in JavaScript. */
  pages: 0.15,
  /** The estimated CPU time, in ms, for one call to the file system or to NATS. */
  requests: 0.2,
  cpuMs: 1,
} as const;

/** The pause between two slices of a housekeeping task that sets its own timers and is within its budget. */
export const MIN_HOUSEKEEPING_PAUSE_MS = 5;

/** The maximum time over which the periodic tasks of different brokers and partitions are staggered. */
export const MAX_STAGGER_MS = 60_000;

/** AWS keys without an expiry are read again after this time, because their file may have been replaced. */
export const AWS_KEYS_MAX_AGE_MS = 60_000;

/** How long a server is asked to hold one request of a long poll, in ms. Proxies commonly end a silent request after 30 or 60 seconds. */
export const MAX_LONG_POLL_HOLD_MS = 25_000;

/** How long to wait for a long poll's response beyond the time for which the server was asked to hold the request, in ms. */
export const LONG_POLL_GRACE_MS = 10_000;

/** The average pause after a request of a long poll has failed, in ms. */
export const LONG_POLL_RETRY_MS = 1_000;

/**
 * A secret that is shorter than this is masked only if it is the whole string, because it would occur in most texts by chance.
 */
export const MIN_MASKED_PART_CHARACTERS = 4;

/**
 * A credential that is shorter than this is masked in results only as a whole word, because longer words may contain it by
 * chance.
 */
export const MIN_UNIQUE_CHARACTERS = 11;

/** The longest user name that is expected before a secret password, in a URL or in base64. */
export const MAX_BASIC_USER_CHARACTERS = 256;

/**
 * The longest part of a secret that one pattern matches. Longer secrets are compared in pieces, because V8 rejects very large
 * patterns.
 */
export const SECRET_PATTERN_CHARACTERS = 128;

/** The maximum number of cached search patterns for secrets. One secret has up to seven patterns. */
export const MAX_CACHED_SECRET_PATTERNS = 1536;

/** The pause before a gateway sends a command of its own again, which a partition without a leader or capacity has refused. */
export const RESEND_PAUSE_MS = 100;
