/** Every bound and default of the client, in one place. */

/** Largest message in either direction, in bytes. */
export const MAX_MESSAGE_SIZE_BYTES = 4 * 1024 * 1024;

/** How long a call may take by default, in ms. */
export const DEFAULT_REQUEST_TIMEOUT_MS = 10_000;

/** What a call that waits at the gateway (long poll, create with result) gets on top of its waiting time, in ms. */
export const WAITING_CALL_GRACE_MS = 10_000;

/** A connection with open calls is pinged when it was silent for so long, in ms. */
export const DEFAULT_KEEP_ALIVE_MS = 45_000;

/** A connection counts as dead when a ping gets no answer for so long, in ms. */
export const KEEP_ALIVE_TIMEOUT_MS = 20_000;

/** How long a request for a token may take, in ms. */
export const DEFAULT_TOKEN_TIMEOUT_MS = 10_000;

/** A token counts as expired so long before it does, so that it is still good when a call arrives; in ms. */
export const TOKEN_EXPIRY_MARGIN_MS = 5_000;

/** Largest answer of a token endpoint, in bytes. */
export const MAX_TOKEN_RESPONSE_BYTES = 64 * 1024;

/** How much of a text of the caller an error shows, in characters. */
export const MAX_FORMATTED_VALUE_LENGTH = 60;

/** Lifetime of a published message when none is given, in ms. */
export const DEFAULT_MESSAGE_TIME_TO_LIVE_MS = 60 * 60 * 1000;

/** How often a call is made at most when the gateway is busy or cannot be reached, the first time included. */
export const DEFAULT_RETRY_ATTEMPTS = 12;

/** No attempt of a call starts later than this after its first, in ms. */
export const DEFAULT_RETRY_TOTAL_MS = 30_000;

/** A lost connection is tried again after pauses that grow from and to these, in ms. */
export const MIN_RECONNECT_DELAY_MS = 100;
export const MAX_RECONNECT_DELAY_MS = 2_000;
export const RECONNECT_FACTOR = 1.6;
/** Share by which these pauses are longer or shorter, at random. */
export const RECONNECT_JITTER = 0.2;

/** How long a worker has a job locked by default, in ms. */
export const DEFAULT_JOB_TIMEOUT_MS = 5 * 60 * 1000;

/** Jobs that a worker has at the same time by default. */
export const DEFAULT_MAX_JOBS_ACTIVE = 32;

/** Pause of a worker after a poll that brought nothing, in ms. */
export const DEFAULT_POLL_INTERVAL_MS = 100;

/** A worker polls when it has at most this share of the jobs that it may have. */
export const DEFAULT_POLL_THRESHOLD = 0.3;

/** A stream of jobs is opened anew after this time, so that it never outlives its credentials by much; in ms. */
export const DEFAULT_STREAM_LIFETIME_MS = 8 * 60 * 60 * 1000;

/** A stream that lived so long, in ms, counts as a success: the next one is opened without a grown pause. */
export const STABLE_STREAM_MS = 5_000;

/**
 * Shares of its lease that a job may have spent waiting for a handler. Beyond the first, the lease is renewed before the handler
 * starts. Beyond the second, a renewal could arrive after another worker has got the job, so the job is left to its timeout.
 */
export const WAITED_LEASE_SHARE = { renewed: 0.1, abandoned: 0.95 } as const;

/** A worker that has waited for its stream during most of such an interval, in ms, has emptied the stream's buffers. */
export const BUFFER_CHECK_MS = 250;

/** A job that a stream brings after so long without one, in ms, may be the first of a backlog, so the worker polls. */
export const QUIET_STREAM_MS = 1_000;

/** How long a worker that ends by its deadline takes to yield jobs that it has not begun, in ms. */
export const YIELD_TIMEOUT_MS = 1_000;

/** Largest delay that Node's timers keep, in ms (about 24.8 days). */
export const MAX_TIMER_MS = 2 ** 31 - 1;

/** Time for one of several addresses of a name to answer before the next one is tried, in ms. */
export const ADDRESS_TIMEOUT_MS = 2_000;

/** Time for a gateway, or the proxy before it, to take a connection, in ms. Then its name is looked up again. */
export const CONNECT_TIMEOUT_MS = 5_000;

/** Time for the handshakes over a new connection: with the proxy, of TLS, of HTTP/2; in ms. */
export const HANDSHAKE_TIMEOUT_MS = 10_000;

/** When nobody has answered for so long, in ms, the application is told, while calls go on trying. */
export const NO_ANSWER_NOTICE_MS = 1_500;

/** How often a request is sent again that a gateway has refused unseen, for example because it is being shut down. */
export const MAX_REFUSALS = 3;

/** Streams that a client may open over one connection: their numbers are odd and below 2^31 (RFC 9113, section 5.1.1). */
export const MAX_STREAMS_PER_CONNECTION = 2 ** 30 - 1;

/** An error that repeats itself is printed again after so long, in ms. */
export const REPEATED_ERROR_INTERVAL_MS = 60_000;

/** How long an access token is used whose issuer does not say how long it is good, in ms. */
export const DEFAULT_TOKEN_LIFETIME_MS = 5 * 60 * 1000;

/** Answers that a stream in the same process may have unread before the gateway turns to other clients. */
export const MAX_UNREAD_ANSWERS = 128;

/** Models in one folder that is deployed. One deployment takes at most 4 MB, so more would not fit. */
export const MAX_DEPLOYED_FILES = 1_000;

/** A response of the REST API, in bytes. */
export const MAX_REST_RESPONSE_BYTES = 256 * 1024 * 1024;

/** A streamed response of the REST API counts as broken off when no byte moves for so long, in ms. */
export const REST_STREAM_SILENCE_MS = 10 * 60_000;

/** A kept connection is closed before a server does that, which would lose the request that is sent just then. */
export const REST_IDLE_CONNECTION_MS = 4_000;

/** Characters of a failed job's message that a worker sends, so that the failure fits into a request. The engine keeps fewer. */
export const MAX_ERROR_MESSAGE_LENGTH = 20_000;

/** The largest flow-control window of a call: the bytes that the gateway may send in one round trip. */
export const MAX_RESPONSE_WINDOW_BYTES = 2 * 1024 * 1024;

/** A job stream reads ahead at most as many jobs as it has brought within about this time, in ms. */
export const READ_AHEAD_MS = 500;
