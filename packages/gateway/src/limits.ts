/**
 * All limits of the gateway. A limit that users may change is a setting (settings.ts), and the value here is its default or its
 * maximum.
 */

/** The longest duration in a request, in ms (about 142,000 years). Longer durations are clamped to it. */
export const MAX_DURATION_MS = 2 ** 52;

/**
 * Maximum size of `grpc-message` and `grpc-status-details-bin` together, in bytes. Java and Go clients refuse responses whose
 * headers exceed 8 KB, so a longer description is cut.
 */
export const MAX_STATUS_HEADER_BYTES = 7 * 1024;

/**
 * The maximum bytes of an error description that is sent as a message because it is too long for the trailers. Clients accept
 * messages of 4 MB.
 */
export const MAX_WHOLE_DESCRIPTION_BYTES = 1024 * 1024;

/**
 * The maximum bytes of deployment warnings in the trailers, which clients limit to 8 KB. Warnings that do not fit are only
 * counted.
 */
export const MAX_WARNING_TRAILER_BYTES = 6 * 1024;

/**
 * The maximum bytes of an error status or of deployment warnings in the gRPC trailers if the client is behind a proxy. By
 * default, nginx responds with a 502 if headers exceed 4 KB.
 */
export const MAX_PROXIED_TRAILER_BYTES = 3.5 * 1024;

/** The maximum number of warnings for one deployment. An additional warning says that there are more. */
export const MAX_MODEL_WARNINGS = 1_000;

/** The maximum number of errors for which a deployment's rejection gives the line and label. Further errors are only counted. */
export const MAX_REJECTION_PLACES = 100;

/**
 * The largest deployment, in bytes, that the gateway tries to parse on its own thread before it uses a reader thread (ADR 185).
 */
export const MAX_INLINE_DEPLOYMENT_BYTES = 64 * 1024;

/**
 * The budget for parsing a deployment on the gateway's own thread. It amounts to a few milliseconds, and allows no FEEL
 * evaluation.
 */
export const INLINE_READ_BUDGET = {
  files: 20,
  xmlNodes: 3_000,
  elements: 300,
  feelTokens: 3_000,
  evaluationSteps: 0,
  lookups: 100_000,
  errorCharacters: 20_000,
} as const;

export const READER_THREAD_LIMITS = {
  /** The maximum number of tasks that wait for one thread that parses models. Further requests get RESOURCE_EXHAUSTED. */
  maxWaiting: 1_000,
  /** The maximum number of waiting requests per user or client, so that no single caller can fill the queue. */
  maxWaitingPerCaller: 250,
  /**
   * How long one task on a thread that parses models may run, in ms, unless the request timeout is longer. The task's work budget
   * normally ends it much earlier.
   */
  timeoutMs: 10_000,
  /** How long a thread that parses models may be idle before it exits to free its memory, in ms. */
  idleMs: 30_000,
  /** The heap limit of a thread that parses models, in MB. A task that needs more is stopped. */
  heapMb: 1_024,
};

/** The maximum length of a file name, an element id or a description within a warning. */
export const MAX_WARNING_PART_LENGTH = 500;

/** The maximum number of unsupported fields that the rejection of a request lists. */
export const MAX_REPORTED_FIELDS = 10;

/** How many unknown field numbers are logged per protobuf message type. Further ones are ignored silently. */
export const MAX_WARNED_FIELDS_PER_MESSAGE = 10;

/** The maximum number of open long polls per gateway. Further ones get RESOURCE_EXHAUSTED. */
export const MAX_OPEN_POLLS = 100_000;

/** The maximum number of open job streams per gateway. Further ones get RESOURCE_EXHAUSTED. */
export const MAX_OPEN_JOB_STREAMS = 100_000;

/** The maximum number of workers that the gateway remembers, by job type and name. */
export const MAX_SEEN_WORKERS = 10_000;

/**
 * How many waiting polls that ask for the same jobs may run at the same time when jobs become available. The others keep waiting.
 */
export const MAX_WOKEN_POLLS_PER_TYPE = 64;

/**
 * A poll with a timeout below this, in ms, asks all partitions for jobs directly. Longer polls rely on the partitions'
 * announcements of jobs, and on a periodic query.
 */
export const MIN_LONG_POLL_MS = 1_000;

/** How long the brokers keep offering jobs to a gateway after the last poll for those jobs has ended, in ms. */
export const SUBSCRIPTION_LINGER_MS = 100;

/**
 * How long before a long poll times out the gateway checks the partitions for jobs, in ms. The check finds a job even if the
 * notification about that job has not arrived.
 */
export const PROBE_LEAD_MS = 500;

/** How long after a failed activation or query a gateway queries that partition for jobs again, in ms. */
export const JOB_QUERY_RETRY_MS = 250;

/** The maximum total length of the job types, tenants and process ids in one query for jobs. A longer query is split. */
export const MAX_JOB_QUERY_LENGTH = 100_000;

/** Calls that one connection may have open at the same time (HTTP/2 SETTINGS_MAX_CONCURRENT_STREAMS). */
export const MAX_CALLS_PER_CONNECTION = 10_000;

/** How many bytes of pushed jobs a slow client may have unread before it gets no more jobs. */
export const MAX_UNREAD_PUSH_BYTES = 32 * 1024;

/**
 * The lower and upper limit on the bytes of pushed jobs that a fast client may leave unread. Between these limits, a client may
 * leave as many bytes unread as it has recently read, which absorbs bursts of jobs.
 */
export const MIN_BURST_PUSH_BYTES = 128 * 1024;
export const MAX_BURST_PUSH_BYTES = 2 * 1024 * 1024;

/** How long a client counts as actively reading after it has read a job, in ms. */
export const MAX_READING_PAUSE_MS = 250;

/**
 * How long a pushed job waits at most for space in a reading client's buffer, in ms. The next constant also limits the wait to a
 * fraction of the job's lease.
 */
export const MAX_PUSH_WAIT_MS = 500;
export const MAX_PUSH_WAIT_SHARE = 0.1;

/** The largest request that ends a poll or a job stream, in bytes. It has only the ID of that call. */
export const MAX_END_CALL_REQUEST_BYTES = 128;

/**
 * How often the gateway checks the pushed jobs that wait for buffer space, in ms. It checks their deadlines and their clients.
 */
export const PUSH_QUEUE_CHECK_MS = 25;

/** If a client has not read a pushed job within this time, in ms, it gets no more jobs until it has. */
export const MAX_PUSH_RECEIPT_MS = 5_000;

/**
 * Once a worker behind a proxy has been pushed this many jobs without sending a result or an error for any, other workers are
 * preferred.
 */
export const MAX_UNREPORTED_JOBS = 32;

/**
 * The grace period, in ms, for a worker that has received `MAX_UNREPORTED_JOBS` pushed jobs without completing or failing any.
 * Once the first of these jobs is this old, the worker gets no more jobs.
 */
export const MAX_UNREPORTED_MS = 1_000;

/** The maximum number of pushed jobs for which a gateway remembers which worker behind a proxy has received them. */
export const MAX_TRACKED_PUSHED_JOBS = 100_000;

/**
 * The maximum number of unfinished jobs that a gateway activates for one job stream. It equals the default capacity of most
 * workers.
 */
export const MAX_STREAM_WINDOW = 32;

/** A stream gets only as many jobs at once as its worker can finish within this fraction of the lease. */
export const STREAM_WINDOW_LEASE_SHARE = 0.5;

/**
 * If the only worker of a job type has not responded for `silenceMs`, its stream gets one more job, up to `maxJobs`. Otherwise a
 * few slow or hanging jobs would block the queue.
 */
export const SILENT_STREAM = { silenceMs: 1_000, maxJobs: 4 } as const;

/**
 * How long a gateway waits for a streaming worker's next poll, in ms. After that, the gateway itself fetches jobs for the
 * worker's stream.
 */
export const NEXT_POLL_WAIT_MS = 500;

/**
 * A worker's poll and the jobs pushed to that worker can cross in the network. If a job was pushed less than this many ms before
 * the poll arrived, the gateway assumes that the worker did not have it yet.
 */
export const CROSSING_POLL_MS = 100;

/**
 * How often the gateway asks a partition whether a job that a worker holds has ended, in ms. The gateway asks only while it is
 * holding back further jobs from that worker until the job ends.
 */
export const HELD_JOB_CHECK_MS = 250;

/**
 * The maximum number of commands that wait at a gateway for a leader, or for capacity at one partition. Further ones get
 * RESOURCE_EXHAUSTED.
 */
export const MAX_WAITING_COMMANDS = 10_000;

/** How long a command waits for capacity at a partition that is busy with a burst but still responds to other commands, in ms. */
export const MAX_BURST_WAIT_MS = 5_000;

/** How long a command waits under back-pressure, in ms, if the partition is unresponsive or under sustained overload. */
export const MAX_BACKPRESSURE_WAIT_MS = 1_000;

/**
 * The number of commands that a backpressure queue always accepts, even under sustained overload. It accepts more only if they
 * can be served within `MAX_BACKPRESSURE_WAIT_MS`.
 */
export const MIN_OVERLOAD_QUEUE = 500;

/** The maximum number of backpressure queues that a gateway keeps. The commands in an evicted queue keep waiting. */
export const MAX_BACKPRESSURE_QUEUES = 1_000;

/** How often commands that wait for capacity are retried without a notification, in ms. */
export const CAPACITY_PROBE_INTERVAL_MS = 50;

/**
 * The backoff before a command that the leader did not accept is resent, in ms. It doubles each time, and ends early when the
 * topology changes. It has a maximum, because a leader can become reachable without such a change.
 */
export const FIRST_RESEND_PAUSE_MS = 10;
export const MAX_RESEND_PAUSE_MS = 500;

/** The longest delay that Node.js timers support, in ms (about 24.8 days). Longer waits are clamped to it. */
export const MAX_TIMER_MS = 2 ** 31 - 1;

/** The maximum number of job types for which the gateway remembers the partition at which the next activation round starts. */
export const MAX_REMEMBERED_JOB_TYPES = 10_000;

/**
 * How many calls a client may cancel in a burst on one connection. The allowance refills at `CANCELLED_CALLS_PER_SECOND`. It
 * equals the limit of open calls, because a proxy cancels all its calls at once when its workers shut down.
 */
export const MAX_CANCELLED_CALLS = MAX_CALLS_PER_CONNECTION;
export const CANCELLED_CALLS_PER_SECOND = 33;

/** How many consecutive pings may come too early. After one more, the client is disconnected (spec 01 §8.4). */
export const MAX_PING_STRIKES = 2;

/** How long clients have at shutdown to read the errors of the calls that outlasted the grace period, in ms. */
export const LAST_ANSWERS_MS = 1_000;

/**
 * The maximum size of a call's request headers, in bytes as HTTP/2 counts them: name, value and 32 per field (RFC 9113, §6.5.2).
 */
export const MAX_REQUEST_HEADER_BYTES = 8 * 1024;

/** How many SETTINGS frames a client may send over the life of a connection before it is disconnected. */
export const MAX_SETTINGS_FRAMES = 1_000;

/**
 * `node:http2` fails all calls of a connection after 1,000 stream resets. To stay below that, the gateway asks the client to
 * reconnect at this lower limit. Open streams count towards the limit too, because the client may still reset them.
 */
export const MAX_STREAM_RESETS = 900;

/** How many resets are added back to the budget `MAX_STREAM_RESETS` each second. `node:http2` adds 33. */
export const STREAM_RESETS_PER_SECOND = 30;

/** How often requests are checked for timeouts, in ms. */
export const REQUEST_SWEEP_INTERVAL_MS = 1_000;

/**
 * The fraction of the heap that the objects and headers of open calls may take. Beyond it, the calls that have waited longest for
 * their client are reset; if there are none, the new call is reset.
 */
export const OPEN_CALLS_HEAP_SHARE = 1 / 4;

/**
 * The fraction of the heap for the content of the requests being served. Actual use is a few times higher because of copies and
 * two-byte characters.
 */
export const DECODED_REQUESTS_HEAP_SHARE = 1 / 8;

/**
 * The maximum total size of all requests that are being served at once, in bytes. One caller may use half of it. Keep that half
 * below 256 MB, which is each port's own limit for request bodies.
 */
export const MAX_DECODED_REQUEST_BYTES = 384 * 1024 * 1024;

/**
 * A gRPC request smaller than this is not counted against the memory budget, because its call's objects take more than its
 * content.
 */
export const MIN_COUNTED_REQUEST_BYTES = 512;

/**
 * The bytes that the objects of an open call take, excluding headers. This constant is for `@grevy/http2`, and the next is for
 * `node:http2`.
 */
export const OWN_CALL_OVERHEAD_BYTES = 2 * 1024;
export const PLATFORM_CALL_OVERHEAD_BYTES = 5 * 1024;

/**
 * The maximum size of a health check request, in bytes. It is small because the service needs no token, and must not use up the
 * memory for other requests.
 */
export const MAX_HEALTH_REQUEST_BYTES = 1024;

/** The maximum number of requests that are decompressed at the same time. Further ones wait. */
export const MAX_CONCURRENT_INFLATIONS = 4;

/** Time between two log lines about refused connections or calls of one kind, in ms. */
export const REFUSAL_LOG_INTERVAL_MS = 10_000;

/** How many characters of a claim's value are logged when a token is rejected because of that claim. */
export const MAX_LOGGED_CLAIM_LENGTH = 500;

/** The period to which the following limits on audit entries for refused changes apply. */
export const REFUSAL_PERIOD_MS = 60_000;
/**
 * The maximum number of audit entries per period for one caller's refused repeats of the same operation on the same entity. It
 * keeps such retries from using up the caller's whole allowance, `REFUSALS_PER_CALLER`.
 */
export const REFUSALS_OF_ONE_CHANGE = 30;
export const REFUSALS_PER_CALLER = 150;
/**
 * The maximum number of audit entries for refused requests per period, across all callers. Beyond it, only the first refused
 * request of each caller gets an entry.
 */
export const REFUSALS_IN_TOTAL = 1_000;
/**
 * Audit entries for refused requests are rate-limited per caller. This is the maximum number of callers that are counted
 * separately in a period. Further callers get no entries of their own, and are only counted in a summary entry.
 */
export const MAX_REFUSED_CALLERS = 1_000;
/**
 * Audit entries for refused requests are rate-limited, and a summary entry counts the dropped ones. The summary is written this
 * many ms after the first entry was dropped.
 */
export const OMITTED_REFUSALS_DELAY_MS = 10_000;
/**
 * The timing of the rate limit on audit entries for failed sign-ins. Anybody can cause those entries, so they all count as coming
 * from a single caller, and the period is longer than usual.
 */
export const FAILED_SIGN_IN_TIMES = { periodMs: 3_600_000, omittedDelayMs: 60_000 } as const;
/** The maximum lengths of an id and of a refusal's reason in an audit entry. Longer texts are truncated. */
export const MAX_AUDITED_ID_LENGTH = 256;
export const MAX_AUDITED_REASON_LENGTH = 512;
/** How long a response waits for its audit entry to be on the log. */
export const AUDIT_WAIT_MS = 2_000;

/** The largest clock skew between a token issuer and the gateway that can be configured, in ms. */
export const MAX_CLOCK_SKEW_MS = 300_000;

/** The timeout of a request to a token issuer, in ms. */
export const ISSUER_TIMEOUT_MS = 5_000;

/** Largest response of an issuer or an Identity service, in bytes. Documents, keys and tokens take a few thousand. */
export const MAX_ISSUER_RESPONSE_BYTES = 4 * 1024 * 1024;

/** How long the gateway waits after a failure before it sends another request to the issuer, in ms. */
export const ISSUER_RETRY_MS = 1_000;

/** The minimum time between two fetches of the issuer's keys that are caused by tokens with an unknown key, in ms. */
export const ISSUER_COOLDOWN_MS = 5_000;

/** The age at which an issuer's keys are refetched in the background when they are used, in ms. */
export const ISSUER_KEYS_REFRESH_MS = 30_000;

/**
 * If the cached signing keys of a token issuer are older than this many ms, a call waits until they are fetched again. A revoked
 * key is therefore rejected within a minute.
 */
export const ISSUER_KEYS_MAX_AGE_MS = 45_000;

/** How long after their last fetch an issuer's keys stay in use while the issuer is unreachable, in ms. */
export const ISSUER_OUTAGE_MS = 15 * 60_000;

/** The size of the cache of verified tokens, and of the cache of their tenants from an Identity service. */
export const MAX_VERIFIED_TOKENS = 10_000;

/** The maximum number of browser sessions whose state a gateway caches, and of sign-outs that wait to be stored. */
export const MAX_REMEMBERED_SESSIONS = 10_000;

/** How often a gateway asks whether the sessions of open calls have signed out, and retries to store sign-outs, in ms. */
export const SIGN_OUT_POLL_MS = 2_000;

/** How long a failed tenant lookup at an Identity service is cached for a token, in ms. */
export const IDENTITY_RETRY_MS = 1_000;

/** How long a token's tenants from an Identity service are cached, in ms. */
export const TENANTS_MAX_AGE_MS = 60_000;

/** The rate limit for wrong passwords for one user from one address: a burst, and then one attempt per interval. */
export const GUESSES_OF_USER = { burst: 10, intervalMs: 5_000 } as const;

/** The rate limit for wrong passwords from one address across all users. */
export const GUESSES_OF_ADDRESS = { burst: 100, intervalMs: 1_000 } as const;

/** The size of each of the caches for correct passwords, wrong passwords and attempt counts. */
export const MAX_REMEMBERED_LOGINS = 10_000;

/**
 * If authentication is optional and a caller sends credentials anyway, this is how long the gateway waits to identify the caller,
 * in ms.
 */
export const OPTIONAL_AUTHENTICATION_TIMEOUT_MS = 2_000;

/** How often the TLS files are checked for changes, in ms. */
export const TLS_RELOAD_INTERVAL_MS = 60_000;

/** The maximum length of a cluster variable's name. A request with a longer name is rejected. */
export const MAX_CLUSTER_VARIABLE_NAME_LENGTH = 256;

/** The maximum number of entries in a cluster variable's metadata. A request with more is rejected. */
export const MAX_METADATA_ENTRIES = 100;

/** The maximum length of a cluster variable's metadata as JSON. A request with more is rejected. */
export const MAX_METADATA_LENGTH = 1024 * 1024;

/**
 * How long the creation of an instance with a business id waits for a just-deployed process to reach its partition, before it
 * fails with NOT_FOUND.
 */
export const DISTRIBUTION_WAIT_MS = 2_000;

/** The maximum number of a batch operation's items in one record, which is then about 50 KB. */
export const MAX_CHUNK_ITEMS = 500;

/**
 * The maximum number of attempts to send a command that adds items to a batch operation or starts it. The command is sent again
 * only if its outcome is unknown.
 */
export const MAX_CHUNK_ATTEMPTS = 3;

/** The maximum length of the id and of the job type of a global task listener. */
export const MAX_GLOBAL_LISTENER_NAME_LENGTH = 256;

/** The maximum length of a password, and of every string in the identity data except ids. */
export const MAX_IDENTITY_TEXT_LENGTH = 4_000;

/** The maximum number of processes, decisions or messages that one request may list for a ready role. */
export const MAX_READY_ROLE_SCOPES = 500;

/** How often a gateway asks partition 1 whether the identity data has changed, in ms. */
export const IDENTITY_POLL_MS = 500;

/** The timeout of a request to partition 1 for identity data or sign-outs, in ms. */
export const IDENTITY_REQUEST_TIMEOUT_MS = 5_000;

/**
 * How long a copy of the identity data stays usable without confirmation from partition 1, in ms. This is longer than a failover
 * takes.
 */
export const MAX_IDENTITY_AGE_MS = 30_000;

/** How long a read of the directory of people waits for the newest version before it uses the cached one. */
export const PEOPLE_WAIT_MS = 2_000;

/** The backoff after an entry in the directory of people could not be written. */
export const PEOPLE_RETRY_MS = 2_000;

/**
 * The maximum number of sign-ins that wait to be written to the directory of people. The oldest is dropped, and retried with that
 * person's next token.
 */
export const MAX_PENDING_SIGN_INS = 10_000;

/** The fraction of the retention time after which a sign-in rewrites a person's unchanged entry, to keep it from expiring. */
export const PERSON_RENEWAL_SHARE = 0.1;

/**
 * The maximum length of a person's name or e-mail address from a token. A longer name is truncated, and a longer address is
 * ignored.
 */
export const MAX_PERSON_TEXT_LENGTH = 256;

/**
 * The default minimum length of a password that is set on the web pages, or that users change for themselves. A configured
 * minimum length replaces it.
 */
export const MIN_CHOSEN_PASSWORD_LENGTH = 8;

/**
 * The maximum number of password hashes that a process computes at once. Each takes 32 MB and one of the four threads that also
 * write files.
 */
export const MAX_RUNNING_PASSWORD_HASHES = 2;

/** The maximum number of password hashes that wait to be computed. Further calls are rejected. */
export const MAX_WAITING_PASSWORD_HASHES = 500;

/** The maximum number of commands that one import request has in flight. Further ones wait. */
export const MAX_IMPORT_COMMANDS_IN_FLIGHT = 32;

/**
 * The interval in ms between checks of whether all partitions have begun or ended a hold (the pause for an import or an export).
 */
export const HOLD_POLL_MS = 25;

/**
 * How long a request waits for all partitions to begin or end a hold, which pauses the engine for an import or an export. The
 * request then fails with UNAVAILABLE, and may be repeated.
 */
export const HOLD_TIMEOUT_MS = 60_000;

/** The maximum length of the id of an import bundle. */
export const MAX_BUNDLE_ID_LENGTH = 256;

/** The maximum size of a secret's file, which is also the limit in Kubernetes. */
export const MAX_SECRET_BYTES = 1024 * 1024;

/** The maximum number of secret values that a gateway caches. The oldest is evicted first. */
export const MAX_CACHED_SECRETS = 10_000;

/**
 * How long reading a secret may delay a response, in ms. After that, jobs that need the secret are postponed by
 * `SECRET_BACKOFF_MS`.
 */
export const MAX_SECRET_WAIT_MS = 500;
export const SECRET_BACKOFF_MS = 1000;

/** The time after which a secret that is still being read counts as unreadable, in ms. */
export const MAX_SECRET_READ_MS = 30_000;

/** How many times one activation round asks a partition again because the secrets of its jobs could not be resolved. */
export const MAX_REPEATS_FOR_SECRETS = 10;

/**
 * The maximum number of jobs whose secrets a gateway remembers, to mask them in the workers' reports. For other jobs it asks the
 * partition.
 */
export const MAX_JOBS_WITH_SECRETS = 100_000;

/** The maximum number of jobs that a gateway remembers as having no secrets. For older jobs it asks the partition. */
export const MAX_JOBS_WITHOUT_SECRETS = 200_000;

/**
 * The minimum length of the secrets that a fallback masks in a worker's result or error. The fallback masks all of the tenant's
 * secrets. It applies if the partition does not know the job, and so cannot say which secrets the job had.
 */
export const MIN_MASKED_TENANT_SECRET_LENGTH = 12;

/**
 * How long the list of a tenant's secrets is cached, in ms. If the gateway does not know which secrets a job received, it uses
 * this list to mask secrets in the worker's result or error.
 */
export const SECRET_LISTING_TTL_MS = 1000;

/** The maximum number of references in one request to resolve secrets, as in Camunda. */
export const MAX_RESOLVED_SECRETS = 20;

/**
 * The minimum time between audit entries for the same caller and revealed secret, in ms. Connectors read their secrets
 * repeatedly.
 */
export const REVEAL_AUDIT_INTERVAL_MS = 3_600_000;

/**
 * The maximum size of a contract file, in bytes. `MAX_CONTRACT_SCHEMAS` limits the number of schemas in the file, counted after
 * YAML aliases are expanded.
 */
export const MAX_CONTRACT_BYTES = 8 * 1024 * 1024;
export const MAX_CONTRACT_SCHEMAS = 500_000;

/** The maximum nesting depth of a contract file. Following a `$ref` does not add to the depth. */
export const MAX_CONTRACT_DEPTH = 200;

/**
 * The maximum number of requests per gateway that wait for an instance's next step. It leaves some REST connections free for
 * other requests.
 */
export const MAX_OPEN_STEP_WAITS = 8_000;

/** The longest timeout of a request that waits for an instance's next step, in ms. */
export const MAX_STEP_WAIT_MS = 3_600_000;

/**
 * The timing of a gateway's watch of a case, in ms: how long it waits for the next request after one has timed out, how long it
 * relies on notifications and fingerprints before the case is read again, and the period at which long requests time out.
 */
export const CASE_WATCH = { lingerMs: 5_000, lifetimeMs: 15 * 60_000, tickMs: 2_000 } as const;

/**
 * The maximum number of concurrent read model queries per partition for requests that wait for a process instance's next step.
 * Further queries queue in the gateway.
 */
export const STEP_READS_IN_FLIGHT = 8;

/**
 * The timing of a request that waits for a process instance's next step, in ms: how long it waits for the read model to catch up,
 * and how long it pauses after a failed read.
 */
export const STEP_CATCH_UP_MS = 5_000;
export const STEP_RETRY_MS = 500;

/**
 * For its first `totalMs`, a wait for a reply has each new record written to the read model at once. It asks for the next record
 * in rounds, with a pause between them.
 */
export const EAGER_WAIT = { totalMs: 2_000, roundMs: 100, pauseMs: 1 } as const;

/**
 * A request that waits for a process instance's next step reads the instance again while parallel tasks are still being created.
 * These are the delay between those reads in ms, and their maximum number.
 */
export const STEP_REREAD_MS = 100;
export const MAX_STEP_REREADS = 30;

/**
 * How often the gateway polls the process instances that clients are waiting on, in ms. It uses the minimum while change
 * notifications may be missing, and the maximum otherwise.
 */
export const MIN_INSTANCE_CHECK_PAUSE_MS = 1_000;
export const MAX_INSTANCE_CHECK_PAUSE_MS = 5_000;

/** How long an in-process search for user tasks waits for the read model. After that, it returns the current results. */
export const USER_TASK_SEARCH_CATCH_UP_MS = 5_000;

/** The most jobs without a result that a gateway remembers, so that it can wait for them before it stops. It forgets the oldest. */
export const MAX_OUTSTANDING_JOBS = 10_000;

/**
 * Before it stops, a gateway waits up to `maxMs` for the results of its jobs, which leaves the other steps of a stop the rest of
 * their minute. A hurried stop gives up when no job has ended for `stalledMs`. The partitions are asked about the jobs every `checkMs`.
 */
export const JOB_DRAIN = { maxMs: 25_000, stalledMs: 3_000, checkMs: 50 } as const;

/** The longest header of version 1 of the PROXY protocol, as its specification defines it. */
export const MAX_PROXY_LINE_BYTES = 107;

/** How long a new connection of a trusted proxy may take for its header of the PROXY protocol. */
export const PROXY_HEADER_TIMEOUT_MS = 5_000;

/**
 * Starts go to one partition for up to `maxMs` at a time, once `steadyTurns` turns in a row have had starts. That ends above
 * `maxPerSecond`, when a start takes longer than `slowStartMs`, and when a turn has `burstFactor` times the starts of an earlier one.
 */
export const START_TURNS = {
  maxMs: 5_000,
  steadyTurns: 3,
  maxPerSecond: 50,
  slowStartMs: 250,
  burstFactor: 2,
} as const;
