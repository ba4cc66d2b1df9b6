/** The limits and the numeric defaults of the client. */

/** Largest message in either direction, in bytes. */
export const MAX_MESSAGE_SIZE_BYTES = 4 * 1024 * 1024;

/** How long a call may take by default, in ms. */
export const DEFAULT_REQUEST_TIMEOUT_MS = 10_000;

/** The time, in ms, that is added to the timeout of a call that waits at the gateway (long poll, create with result). */
export const WAITING_CALL_GRACE_MS = 10_000;

/** The idle time after which a connection with open calls is pinged, in ms. */
export const DEFAULT_KEEP_ALIVE_MS = 45_000;

/** How long a ping may go unacknowledged before the connection counts as dead, in ms. */
export const KEEP_ALIVE_TIMEOUT_MS = 20_000;

/** How long a request for a token may take, in ms. */
export const DEFAULT_TOKEN_TIMEOUT_MS = 10_000;

/** A token is treated as expired this many ms early, so that it is still valid when a call arrives. */
export const TOKEN_EXPIRY_MARGIN_MS = 5_000;

/** The maximum size of a token endpoint's response, in bytes. */
export const MAX_TOKEN_RESPONSE_BYTES = 64 * 1024;

/** The maximum number of characters of a caller's string that an error message shows. */
export const MAX_FORMATTED_VALUE_LENGTH = 60;

/** Lifetime of a published message when none is given, in ms. */
export const DEFAULT_MESSAGE_TIME_TO_LIVE_MS = 60 * 60 * 1000;

/** The maximum number of attempts of a call, including the first, when the gateway is busy or unreachable. */
export const DEFAULT_RETRY_ATTEMPTS = 12;

/** No attempt of a call starts later than this after its first, in ms. */
export const DEFAULT_RETRY_TOTAL_MS = 30_000;

/** The delay before the first attempt to reconnect, in ms. It grows to `MAX_RECONNECT_DELAY_MS`. */
export const MIN_RECONNECT_DELAY_MS = 100;
export const MAX_RECONNECT_DELAY_MS = 2_000;
export const RECONNECT_FACTOR = 1.6;
/** The fraction by which each reconnect delay is randomly lengthened or shortened. */
export const RECONNECT_JITTER = 0.2;

/** How long a worker has a job locked by default, in ms. */
export const DEFAULT_JOB_TIMEOUT_MS = 5 * 60 * 1000;

/** The default number of jobs that a worker may have at the same time. */
export const DEFAULT_MAX_JOBS_ACTIVE = 32;

/** Pause of a worker after a poll that brought nothing, in ms. */
export const DEFAULT_POLL_INTERVAL_MS = 100;

/** A worker polls when its active jobs are at most this fraction of `maxJobsActive`. */
export const DEFAULT_POLL_THRESHOLD = 0.3;

/** A job stream is reopened after this many ms, so that it never outlives its credentials by much. */
export const DEFAULT_STREAM_LIFETIME_MS = 8 * 60 * 60 * 1000;

/** A stream that has stayed open for this many ms counts as stable, which resets the backoff for reopening it. */
export const STABLE_STREAM_MS = 5_000;

/**
 * Thresholds for how much of its lease a job may use up while it is queued in the worker. Above the fraction `renewed`, the lease
 * is renewed before the handler starts. Above `abandoned`, the job is not started at all, because its lease might expire before
 * the renewal arrives.
 */
export const WAITED_LEASE_SHARE = { renewed: 0.1, abandoned: 0.95 } as const;

/**
 * The interval, in ms, at which a worker checks whether jobs are piling up in its job stream. If the worker was waiting for jobs
 * during most of the interval, it concludes that the stream has no backlog.
 */
export const BUFFER_CHECK_MS = 250;

/** If a stream delivers a job after this many ms without jobs, the worker polls, because a backlog may have formed. */
export const QUIET_STREAM_MS = 1_000;

/** How long after the deadline of `close` the unstarted jobs may take to be yielded, in ms. */
export const YIELD_TIMEOUT_MS = 1_000;

/** For how long a job is yielded again, in ms, if nobody reads it and the gateway is busy or unreachable. */
export const UNREAD_JOB_RETRY_MS = 5_000;

/**
 * A poll or a job stream that the gateway has been asked to end is reset after this many ms without data, or if this many
 * requests have reached gateways that do not have the call.
 */
export const END_CALL = { silenceMs: 3_000, attempts: 16 } as const;

/** Largest delay that Node's timers keep, in ms (about 24.8 days). */
export const MAX_TIMER_MS = 2 ** 31 - 1;

/** The connect timeout for each address of a host name before the next address is tried, in ms. */
export const ADDRESS_TIMEOUT_MS = 2_000;

/** The timeout for connecting to a gateway or its proxy, in ms. The next attempt resolves the host name again. */
export const CONNECT_TIMEOUT_MS = 5_000;

/** The timeout for the proxy, TLS and HTTP/2 handshakes of a new connection, in ms. */
export const HANDSHAKE_TIMEOUT_MS = 10_000;

/** The application is notified when the gateway has been unreachable for this many ms. Calls keep retrying. */
export const NO_ANSWER_NOTICE_MS = 1_500;

/** How often a request is resent after a gateway has refused it unprocessed, for example during its shutdown. */
export const MAX_REFUSALS = 3;

/** Streams that a client may open over one connection: their numbers are odd and below 2^31 (RFC 9113, section 5.1.1). */
export const MAX_STREAMS_PER_CONNECTION = 2 ** 30 - 1;

/** The minimum interval at which a repeated error is printed, in ms. */
export const REPEATED_ERROR_INTERVAL_MS = 60_000;

/** The lifetime that is assumed for an access token without `expires_in`, in ms. */
export const DEFAULT_TOKEN_LIFETIME_MS = 5 * 60 * 1000;

/** The number of unread responses that an in-process stream may have before the gateway pushes to other clients. */
export const MAX_UNREAD_ANSWERS = 128;

/** The maximum number of models in a deployed folder. More would not fit into the 4 MB of one deployment. */
export const MAX_DEPLOYED_FILES = 1_000;

/** The maximum size of a REST response, in bytes. */
export const MAX_REST_RESPONSE_BYTES = 256 * 1024 * 1024;

/** A streamed REST response counts as broken after this many ms without data. */
export const REST_STREAM_SILENCE_MS = 10 * 60_000;

/** The client closes an idle connection after this time, before the server does. A close by the server could lose a request. */
export const REST_IDLE_CONNECTION_MS = 4_000;

/**
 * A worker truncates a job's error message to this many characters, so that it fits into a request. The engine stores even fewer.
 */
export const MAX_ERROR_MESSAGE_LENGTH = 20_000;

/** The largest flow-control window of a call: the bytes that the gateway may send in one round trip. */
export const MAX_RESPONSE_WINDOW_BYTES = 2 * 1024 * 1024;

/**
 * The period, in ms, over which a job stream measures its throughput. If the stream delivered N jobs in this period, the gateway
 * may send up to N further jobs in advance.
 */
export const READ_AHEAD_MS = 500;
