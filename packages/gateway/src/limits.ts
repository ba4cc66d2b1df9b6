/**
 * Every limit of the gateway. What a user may change is a setting (settings.ts), with the value here as its default
 * or its bound.
 */

/** Longest duration that a request can carry, in ms (about 142,000 years); longer ones count as this. */
export const MAX_DURATION_MS = 2 ** 52;

/**
 * Maximum size of `grpc-message` and `grpc-status-details-bin` together, in bytes. Java and Go clients refuse responses whose
 * headers exceed 8 KB, so a longer description is cut.
 */
export const MAX_STATUS_HEADER_BYTES = 7 * 1024;

/** Bytes of a description that is sent as a message because the trailers cannot hold it. Clients take messages of 4 MB. */
export const MAX_WHOLE_DESCRIPTION_BYTES = 1024 * 1024;

/** Bytes of the warnings in the trailers of a deployment. The same 8 KB apply; the rest is counted. */
export const MAX_WARNING_TRAILER_BYTES = 6 * 1024;

/** Bytes of a status, or of warnings, behind a proxy. By default nginx turns more than 4 KB of headers into a 502. */
export const MAX_PROXIED_TRAILER_BYTES = 3.5 * 1024;

/** Warnings that one deployment reports; one more says that there are others. */
export const MAX_MODEL_WARNINGS = 1_000;

/** Errors whose line and label the rejection of a deployment names; the others are counted. */
export const MAX_REJECTION_PLACES = 100;

/** Bytes of a deployment that the gateway tries to read on its own thread, before it uses a reader thread (ADR 185). */
export const MAX_INLINE_DEPLOYMENT_BYTES = 64 * 1024;

/** The budget of that attempt: a few milliseconds, and no evaluation. */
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
  /** Tasks that wait for one reader thread. Further requests get RESOURCE_EXHAUSTED. */
  maxWaiting: 1_000,
  /** The waiting requests of one user or client, so that nobody can fill the queue alone. */
  maxWaitingPerCaller: 250,
  /** A task that runs longer is stopped, unless the request timeout is longer still. The budgets end a task much earlier. */
  timeoutMs: 10_000,
  /** After so long without a task the thread ends, and frees its memory. */
  idleMs: 30_000,
  /** A task that needs more heap is stopped. */
  heapMb: 1_024,
};

/** Characters of a file name, an element id or a description within a warning. */
export const MAX_WARNING_PART_LENGTH = 500;

/** Unsupported fields that the rejection of one request names. */
export const MAX_REPORTED_FIELDS = 10;

/** Unknown field numbers of one protobuf message type that are logged; further ones are ignored silently. */
export const MAX_WARNED_FIELDS_PER_MESSAGE = 10;

/** Long polls that wait at one gateway at the same time; further ones get RESOURCE_EXHAUSTED. */
export const MAX_OPEN_POLLS = 100_000;

/** Client streams of pushed jobs open at one gateway at the same time; further ones get RESOURCE_EXHAUSTED. */
export const MAX_OPEN_JOB_STREAMS = 100_000;

/** Workers that the gateway remembers, by job type and name. */
export const MAX_SEEN_WORKERS = 10_000;

/** Polls of one job type that run at the same time because jobs became available; the others wait their turn. */
export const MAX_WOKEN_POLLS_PER_TYPE = 64;

/** A poll that waits less long queries all partitions, instead of relying on announcements and the next probe, in ms. */
export const MIN_LONG_POLL_MS = 1_000;

/** How long the brokers go on offering the jobs of a scope after its last poll has ended, in ms. */
export const SUBSCRIPTION_LINGER_MS = 100;

/** A probe runs at least so long before the end of a long poll, so that the poll still gets an unannounced job, in ms. */
export const PROBE_LEAD_MS = 500;

/** How long after a failed activation or query a gateway queries that partition for jobs again, in ms. */
export const JOB_QUERY_RETRY_MS = 250;

/** Characters of job types, tenants and process ids in one query for jobs. A gateway splits a longer query. */
export const MAX_JOB_QUERY_LENGTH = 100_000;

/** Calls that one connection may have open at the same time (HTTP/2 SETTINGS_MAX_CONCURRENT_STREAMS). */
export const MAX_CALLS_PER_CONNECTION = 10_000;

/** Bytes of pushed jobs that may wait for a slow client before it gets no more. */
export const MAX_UNREAD_PUSH_BYTES = 32 * 1024;

/** A client that is reading may have as many waiting as it has just read, within these limits: jobs are pushed in bursts. */
export const MIN_BURST_PUSH_BYTES = 128 * 1024;
export const MAX_BURST_PUSH_BYTES = 2 * 1024 * 1024;

/** A client counts as reading for so long after each job that it has read, in ms. */
export const MAX_READING_PAUSE_MS = 250;

/** The longest wait of a pushed job for space in the buffer of a client that is reading: in ms, and as a share of its lease. */
export const MAX_PUSH_WAIT_MS = 500;
export const MAX_PUSH_WAIT_SHARE = 0.1;

/** While pushed jobs wait, their deadlines and their clients are checked so often, in ms. */
export const PUSH_QUEUE_CHECK_MS = 25;

/** A client that has not read a pushed job after so long, in ms, gets no more until it has. */
export const MAX_PUSH_RECEIPT_MS = 5_000;

/** A worker behind a proxy that was pushed so many jobs since it last reported on one is skipped in favor of others. */
export const MAX_UNREPORTED_JOBS = 32;

/** If the first of those jobs was pushed longer ago than this, in ms, the worker gets no more at all. */
export const MAX_UNREPORTED_MS = 1_000;

/** Jobs for which a gateway remembers to which worker behind a proxy they were pushed. */
export const MAX_TRACKED_PUSHED_JOBS = 100_000;

/** The most unfinished jobs that a gateway has polled for one stream. Most workers have this capacity by default. */
export const MAX_STREAM_WINDOW = 32;

/** The window of a stream is as large as lets its worker finish each job within this share of the lease. */
export const STREAM_WINDOW_LEASE_SHARE = 0.5;

/** The only worker of a type gets one more job after each such silence, up to so many, because its jobs may be long or hang. */
export const SILENT_STREAM = { silenceMs: 1_000, maxJobs: 4 } as const;

/** How long a gateway waits for the next poll of a worker before it polls for the worker's stream, in ms. */
export const NEXT_POLL_WAIT_MS = 500;

/** A poll may have been sent before its worker saw the jobs that its stream was sent within this time, in ms. */
export const CROSSING_POLL_MS = 100;

/** While other jobs wait for the end of a job, the gateway asks the job's partition about it so often, in ms. */
export const HELD_JOB_CHECK_MS = 250;

/** Commands that wait at one gateway for a leader, or for capacity at one partition; further ones get RESOURCE_EXHAUSTED. */
export const MAX_WAITING_COMMANDS = 10_000;

/**
 * A command that a busy partition has refused waits for capacity before its client is refused, in ms: so long in a burst, while
 * the partition answers others.
 */
export const MAX_BURST_WAIT_MS = 5_000;

/** The same when the partition answers nothing, or has been overloaded for longer than a burst. */
export const MAX_BACKPRESSURE_WAIT_MS = 1_000;

/** Under sustained overload, a queue takes as many commands as can get their turn in that time, and at least these. */
export const MIN_OVERLOAD_QUEUE = 500;

/** Queues for capacity that a gateway remembers. The commands in a forgotten one go on waiting. */
export const MAX_BACKPRESSURE_QUEUES = 1_000;

/** How often commands that wait for capacity are retried without a notification, in ms. */
export const CAPACITY_PROBE_INTERVAL_MS = 50;

/**
 * First pause before a command is sent again to a leader that does not take it, in ms; each further one is twice as long.
 * News of a leader end it.
 */
export const FIRST_RESEND_PAUSE_MS = 10;

/** Largest delay that Node's timers keep, in ms (about 24.8 days); a longer wait counts as this. */
export const MAX_TIMER_MS = 2 ** 31 - 1;

/** Job types for which the gateway remembers at which partition the next round of activation starts. */
export const MAX_REMEMBERED_JOB_TYPES = 10_000;

/**
 * Calls that a client may cancel at once over one connection, and how many more each second. All that are open may be
 * cancelled together, as happens when the workers behind a proxy are shut down.
 */
export const MAX_CANCELLED_CALLS = MAX_CALLS_PER_CONNECTION;
export const CANCELLED_CALLS_PER_SECOND = 33;

/** Pings in a row that may come too early; one more, and the client is sent away (spec 01 §8.4). */
export const MAX_PING_STRIKES = 2;

/** When a gateway stops, clients have so long to read the answers to calls that took longer than the grace, in ms. */
export const LAST_ANSWERS_MS = 1_000;

/** Request headers of a call, in bytes as HTTP/2 counts them: names, values and 32 for each (RFC 9113, §6.5.2). */
export const MAX_REQUEST_HEADER_BYTES = 8 * 1024;

/** SETTINGS frames that a client may send over the life of a connection; one more, and it is sent away. */
export const MAX_SETTINGS_FRAMES = 1_000;

/**
 * Streams that a client which resets every stream may have open or reset at once; with more, it is asked to go on over
 * a new connection. The platform allows 1,000.
 */
export const MAX_STREAM_RESETS = 900;

/** How many of those come back in a second. The platform's figure is 33. */
export const STREAM_RESETS_PER_SECOND = 30;

/** How often requests are checked for timeouts, in ms. */
export const REQUEST_SWEEP_INTERVAL_MS = 1_000;

/**
 * The share of the heap that open calls may take for their objects and headers. Beyond it, the calls that have waited
 * longest for their client are reset, and if there are none, the new one is.
 */
export const OPEN_CALLS_HEAP_SHARE = 1 / 4;

/** The share of the heap for the content of requests that are being served. Copies and wide characters take a few times as much. */
export const DECODED_REQUESTS_HEAP_SHARE = 1 / 8;

/** The same with a large heap. The half that one caller gets must not fill the 256 MB that each port has for request bodies. */
export const MAX_DECODED_REQUEST_BYTES = 384 * 1024 * 1024;

/** The content of a smaller gRPC request is not counted, because the objects of its call cost more. */
export const MIN_COUNTED_REQUEST_BYTES = 512;

/** The memory in bytes that the objects of an open call take, without its headers. Those of `node:http2` take more than ours. */
export const OWN_CALL_OVERHEAD_BYTES = 2 * 1024;
export const PLATFORM_CALL_OVERHEAD_BYTES = 5 * 1024;

/** Largest request to the health service, in bytes. It needs no token, so it must not take the memory of other requests. */
export const MAX_HEALTH_REQUEST_BYTES = 1024;

/** Compressed requests that are unpacked at the same time; the others wait their turn. */
export const MAX_CONCURRENT_INFLATIONS = 4;

/** Time between two log lines about refused connections or calls of one kind, in ms. */
export const REFUSAL_LOG_INTERVAL_MS = 10_000;

/** The log shows so many characters of the claim for which a token is rejected. */
export const MAX_LOGGED_CLAIM_LENGTH = 500;

/** The period in which a gateway writes at most the following numbers of refused changes to the audit log. */
export const REFUSAL_PERIOD_MS = 60_000;
/**
 * The recorded denials of one caller for the same operation on the same entity. The limit keeps a client that retries from hiding
 * its other attempts.
 */
export const REFUSALS_OF_ONE_CHANGE = 30;
export const REFUSALS_PER_CALLER = 150;
/** Beyond it, only the first refusal of each caller is written. */
export const REFUSALS_IN_TOTAL = 1_000;
/** Callers that are told apart in a period; further ones are counted together. */
export const MAX_REFUSED_CALLERS = 1_000;
/** How long after a refusal was left out its count is written. */
export const OMITTED_REFUSALS_DELAY_MS = 10_000;
/** Anybody can fail to sign in, so all failures share the limits of one caller, over a longer period. */
export const FAILED_SIGN_IN_TIMES = { periodMs: 3_600_000, omittedDelayMs: 60_000 } as const;
/** Characters of an id, and of the reason for a refusal, in an audit entry; longer ones are cut. */
export const MAX_AUDITED_ID_LENGTH = 256;
export const MAX_AUDITED_REASON_LENGTH = 512;
/** How long a response waits for its audit entry to be on the log. */
export const AUDIT_WAIT_MS = 2_000;

/** How far the clocks of a token issuer and the gateway may be said to differ, in ms. */
export const MAX_CLOCK_SKEW_MS = 300_000;

/** Time for an issuer to answer, in ms. */
export const ISSUER_TIMEOUT_MS = 5_000;

/** Largest response of an issuer or an Identity service, in bytes. Documents, keys and tokens take a few thousand. */
export const MAX_ISSUER_RESPONSE_BYTES = 4 * 1024 * 1024;

/** After a failure, the issuer is not asked again for so long, in ms. */
export const ISSUER_RETRY_MS = 1_000;

/** Time between two fetches of the issuer's keys because of tokens that do not fit them, in ms. */
export const ISSUER_COOLDOWN_MS = 5_000;

/** Keys of an issuer that are used are fetched anew in the background when they are older, in ms. */
export const ISSUER_KEYS_REFRESH_MS = 30_000;

/** A call waits for keys that are older to be fetched anew, in ms. A withdrawn key is thus refused within a minute. */
export const ISSUER_KEYS_MAX_AGE_MS = 45_000;

/** While an issuer cannot be reached, its last keys are used for so long after they were fetched, in ms. */
export const ISSUER_OUTAGE_MS = 15 * 60_000;

/** Verified tokens that are remembered, and answers of an Identity service about them. */
export const MAX_VERIFIED_TOKENS = 10_000;

/** Browser sessions whose last state a gateway remembers, and sign-outs that it has yet to store. */
export const MAX_REMEMBERED_SESSIONS = 10_000;

/** How often a gateway asks whether the sessions of open calls have signed out, and retries to store sign-outs, in ms. */
export const SIGN_OUT_POLL_MS = 2_000;

/** After a failure, an Identity service is not asked about the same token again for so long, in ms. */
export const IDENTITY_RETRY_MS = 1_000;

/** An Identity service is asked anew about a token after this time, in ms. */
export const TENANTS_MAX_AGE_MS = 60_000;

/** Wrong passwords for one user from one address: so many at once, and then one in each interval. */
export const GUESSES_OF_USER = { burst: 10, intervalMs: 5_000 } as const;

/** The same for all users together. */
export const GUESSES_OF_ADDRESS = { burst: 100, intervalMs: 1_000 } as const;

/** Right passwords, wrong ones, and counts of attempts that are remembered; so many of each. */
export const MAX_REMEMBERED_LOGINS = 10_000;

/** How long an unprotected API waits to learn the name of a caller who sends credentials, in ms. */
export const OPTIONAL_AUTHENTICATION_TIMEOUT_MS = 2_000;

/** How often the TLS files are checked for changes, in ms. */
export const TLS_RELOAD_INTERVAL_MS = 60_000;

/** Characters of the name of a cluster variable; a request with a longer one is rejected. */
export const MAX_CLUSTER_VARIABLE_NAME_LENGTH = 256;

/** Entries in the metadata of a cluster variable; a request with more is rejected. */
export const MAX_METADATA_ENTRIES = 100;

/** Characters of all names and values in the metadata of a cluster variable, as JSON; a request with more is rejected. */
export const MAX_METADATA_LENGTH = 1024 * 1024;

/**
 * How long a creation with a business id waits for its partition to get a process that may just have been deployed. After that
 * the process is not found.
 */
export const DISTRIBUTION_WAIT_MS = 2_000;

/** Items of a batch operation in one record: about 50 KB, as the limit of a message counts them. */
export const MAX_CHUNK_ITEMS = 500;

/** How often a chunk, or the start of a batch operation, is sent while its outcome stays unknown. */
export const MAX_CHUNK_ATTEMPTS = 3;

/** Characters in the id, and in the job type, of a global task listener. */
export const MAX_GLOBAL_LISTENER_NAME_LENGTH = 256;

/** Characters in every other text of the identity data, and in a password. */
export const MAX_IDENTITY_TEXT_LENGTH = 4_000;

/** Processes, decisions or messages that one request may name for a ready role. */
export const MAX_READY_ROLE_SCOPES = 500;

/** How often a gateway asks partition 1 whether the identity data has changed, in ms. */
export const IDENTITY_POLL_MS = 500;

/** Time for partition 1 to respond to that, in ms. */
export const IDENTITY_REQUEST_TIMEOUT_MS = 5_000;

/** A copy of the identity data that partition 1 has not confirmed for so long is not used, in ms. A failover takes less. */
export const MAX_IDENTITY_AGE_MS = 30_000;

/** How long a reader of the directory of people waits for its newest version, before it takes the last one. */
export const PEOPLE_WAIT_MS = 2_000;

/** The backoff after an entry of the directory could not be written. */
export const PEOPLE_RETRY_MS = 2_000;

/** Sign-ins whose entries wait to be written. The oldest is dropped, and written with its person's next token. */
export const MAX_PENDING_SIGN_INS = 10_000;

/** A sign-in writes an unchanged entry again once this share of the retention has passed. */
export const PERSON_RENEWAL_SHARE = 0.1;

/** A longer name in a token is cut off, and a longer e-mail address is ignored. */
export const MAX_PERSON_TEXT_LENGTH = 256;

/** Characters in a password that is chosen on the pages or by its owner, unless a setting gives a minimum for all passwords. */
export const MIN_CHOSEN_PASSWORD_LENGTH = 8;

/** Password hashes that a process computes at the same time. Each takes 32 MB and one of the four threads that also write files. */
export const MAX_RUNNING_PASSWORD_HASHES = 2;

/** Password hashes that may wait for their turn; further calls are rejected. */
export const MAX_WAITING_PASSWORD_HASHES = 500;

/** Commands of one request of an import that are on their way at the same time. Further ones wait. */
export const MAX_IMPORT_COMMANDS_IN_FLIGHT = 32;

/** Milliseconds between two checks of whether all partitions have begun or ended a hold. */
export const HOLD_POLL_MS = 25;

/** Milliseconds that a request waits for that. It then fails with UNAVAILABLE, and may be repeated. */
export const HOLD_TIMEOUT_MS = 60_000;

/** Characters of the id of a bundle; a longer one is rejected. */
export const MAX_BUNDLE_ID_LENGTH = 256;

/** Largest file of a secret. Kubernetes allows no more. */
export const MAX_SECRET_BYTES = 1024 * 1024;

/** Values of secrets that a gateway keeps in its cache. The oldest one is read again when it is needed. */
export const MAX_CACHED_SECRETS = 10_000;

/** How long the reading of a secret may hold up a response, in ms. Jobs that need it are then put off for `SECRET_BACKOFF_MS`. */
export const MAX_SECRET_WAIT_MS = 500;
export const SECRET_BACKOFF_MS = 1000;

/** After so long without a result, a secret counts as unreadable, in ms. */
export const MAX_SECRET_READ_MS = 30_000;

/** How often one round of a poll asks a partition again because jobs could not be given their secrets. */
export const MAX_REPEATS_FOR_SECRETS = 10;

/** Jobs whose secrets a gateway remembers, in order to mask them in the reports of their workers. It asks the partition about others. */
export const MAX_JOBS_WITH_SECRETS = 100_000;

/** Jobs of which a gateway with a secret store remembers that they have no secrets. It asks the partition about older ones. */
export const MAX_JOBS_WITHOUT_SECRETS = 200_000;

/** While a partition's leader is older than 1.5, the secrets of a tenant with this length are masked in the reports on unknown jobs. */
export const MIN_MASKED_TENANT_SECRET_LENGTH = 12;

/** How long those secrets are used before they are listed again, in ms. */
export const SECRET_LISTING_TTL_MS = 1000;

/** References in one request to resolve secrets, as in Camunda. */
export const MAX_RESOLVED_SECRETS = 20;

/** The audit log gets one entry in this time for each caller and revealed secret, in ms: connectors read theirs again and again. */
export const REVEAL_AUDIT_INTERVAL_MS = 3_600_000;

/** The size of a contract file, and the schemas in it once its YAML aliases are expanded. */
export const MAX_CONTRACT_BYTES = 8 * 1024 * 1024;
export const MAX_CONTRACT_SCHEMAS = 500_000;

/** The levels of a contract file. A `$ref` adds none. */
export const MAX_CONTRACT_DEPTH = 200;

/** Waits for the next step of an instance that one gateway holds. They leave some connections of the REST API for other requests. */
export const MAX_OPEN_STEP_WAITS = 8_000;

/** The longest timeout of such a wait, in ms. */
export const MAX_STEP_WAIT_MS = 3_600_000;
