/** The limits of connectors (docs/reference/limits.md). */

/**
 * The maximum JSON size of the variables that one job reports (spec 34 §2.2). It is well below the engine's limit of 4 MB, which
 * must also cover the copies that the engine makes of them.
 */
export const MAX_RESULT_BYTES = 1_500_000;
/** The length at which a job's error message is truncated. */
export const MAX_ERROR_MESSAGE_CHARACTERS = 6_000;
/** The most characters of a response that the incident of a failed HTTP call quotes. */
export const MAX_EXCERPT_CHARACTERS = 300;
/** The deepest nesting of JSON that a connector reads. It is limited because masking and writing JSON are recursive. */
export const MAX_JSON_DEPTH = 1_000;
/** The most digits of a number in JSON that a connector reads. The time to convert an integer grows faster than its length. */
export const MAX_JSON_DIGITS = 10_000;
/** The time limit for one FEEL expression of a connector. An evaluation blocks all other jobs. */
export const EXPRESSION_BUDGET_MS = 2_000;

/** The default number of jobs that one connector works on at the same time. */
export const DEFAULT_CONCURRENT_JOBS = 48;
/**
 * Keeps one process or tenant from taking all job slots. It may start another job only while its running jobs are fewer than the
 * free slots times this factor. With 48 slots, one process can thus use 32, and one tenant 40.
 */
export const RUNNING_JOBS_PER_FREE_SLOT = { process: 2, tenant: 5 } as const;
/**
 * How many activated jobs may wait for a free slot, as a fraction of the number of slots. At most `max` may wait, and the worker
 * polls for more once the number has fallen to `polling`.
 */
export const WAITING_JOBS_SHARE = { max: 1 / 2, polling: 1 / 4 } as const;
/** A process counts as stalled when one of its jobs has waited this long for a slot. */
export const STALLED_AFTER_MS = 1_000;
/**
 * The range of the backoff with which the connector worker yields a job to the engine. It does so when the jobs of one process
 * have waited too long for a free slot.
 */
export const YIELD_BACKOFF_MS = { min: 2_000, max: 10 * 60_000 } as const;
/** How long a job is locked. The lock is renewed while the job runs, so this is how long a killed worker delays it. */
export const DEFAULT_LEASE_MS = 60_000;
/** A job that takes longer is aborted and fails, unless its connector has a timeout of its own. */
export const DEFAULT_JOB_TIMEOUT_MS = 15 * 60_000;
/** How long running jobs may continue after the connectors begin to stop. */
export const STOP_TIMEOUT_MS = 10_000;

export const DEFAULT_CONNECT_TIMEOUT_MS = 20_000;
export const MAX_CONNECT_TIMEOUT_MS = 120_000;
/** The default read timeout: how long the target of a request may send nothing. */
export const DEFAULT_READ_TIMEOUT_MS = 20_000;
/**
 * The read timeout of `network.fetch`. It is longer than the default, because its responses may be server-sent event streams,
 * which can be silent for long.
 */
export const FETCH_READ_TIMEOUT_MS = 5 * 60_000;
/** The time limit for one HTTP request with its redirects, even if the response keeps arriving. */
export const MAX_REQUEST_MS = DEFAULT_JOB_TIMEOUT_MS;
/** The largest response body, both before and after decompression (spec 34 §3.3). It also limits a document. */
export const MAX_RESPONSE_BYTES = 50 * 1024 * 1024;
/** The most `clientTls` settings for which connection pools are cached. */
export const MAX_CACHED_TLS_CLIENTS = 100;

/** The timeout of one SQL statement, unless the connection has the property `socketTimeout`. */
export const DEFAULT_SQL_TIMEOUT_MS = 5 * 60_000;
/** The longest timeout of an SQL statement. Together with connecting and cancelling, it stays below `DEFAULT_JOB_TIMEOUT_MS`. */
export const MAX_SQL_TIMEOUT_MS = 12 * 60_000;
/** How long the database has to confirm that a statement is cancelled. */
export const SQL_CANCEL_TIMEOUT_MS = 5_000;
/** The largest result of one SQL statement, measured as the database sends it. */
export const MAX_SQL_RESULT_BYTES = 16 * 1024 * 1024;
/** The most hosts in one database URL. They are tried one after the other. */
export const MAX_SQL_HOSTS = 16;
export const MAX_SQL_ROWS = 100_000;
/** The most parameters of a statement, which is PostgreSQL's own limit. */
export const MAX_SQL_PARAMETERS = 65_535;

/** The most credentials that are masked. For a listener that keeps fetching tokens, the most recently used ones are kept. */
export const MAX_MASKED_CREDENTIALS = 100;
/** The longest token or other credential. Each is kept in memory, and is searched for in every result. */
export const MAX_CREDENTIAL_CHARACTERS = 32 * 1024;
/** The most compiled expressions that are cached. */
export const MAX_CACHED_EXPRESSIONS = 1_000;
/** The most process definitions whose models are cached. */
export const MAX_CACHED_DEFINITIONS = 200;
/** The most OAuth tokens that are cached. */
export const MAX_CACHED_TOKENS = 1_000;
/** A token is renewed this long before it expires (spec 34 §3.1). */
export const TOKEN_EXPIRY_MARGIN_MS = 10_000;

/**
 * The number of attempts to read a job's process definition, which searches may not know yet. With growing backoff, they take
 * about 6 s.
 */
export const DEFINITION_ATTEMPTS = 8;
export const FIRST_DEFINITION_RETRY_MS = 50;
/** The backoff of a job whose model could not be read. */
export const UNREADABLE_MODEL_BACKOFF_MS = 10_000;
/** The page size of searches. */
export const SEARCH_PAGE_ITEMS = 500;
/**
 * The most secret references that are tracked in the value of one expression. Without a limit, a chain of mappings that each use
 * the previous one twice would double the number at each step.
 */
export const MAX_SECRET_PLACES = 1_000;
/**
 * The maximum number of possible values that are derived from the model for a task's URL. They are derived because a stored
 * credential may be sent to URLs that are written in the model. Further values, and values longer than `MAX_TRACED_CHARACTERS`,
 * are treated as if they came from a variable.
 */
export const MAX_TRACED_TEXTS = 250;
export const MAX_TRACED_CHARACTERS = 500;

/** How often the deployed inbound elements, and the instances that wait at a polling element, are read. */
export const DEFAULT_DISCOVERY_INTERVAL_MS = 2_000;
/**
 * Deployed inbound elements are polled regularly. Only one in this many polls also looks for older process versions that still
 * have running instances.
 */
export const OLDER_VERSIONS_ROUNDS = 10;
/** The longest interval between two reports of the listeners' state to the gateway. */
export const REPORT_INTERVAL_MS = 5_000;
export const REJECTED_REPORT_RETRY_MS = 60_000;
/** How long stopping connectors wait for the gateway to accept their last report. */
export const LAST_REPORT_TIMEOUT_MS = 1_000;
/** The number of recent events that are reported for each listener. */
export const MAX_REMEMBERED_EVENTS = 10;
/** How long an event that a listener could not read is reported as a problem. */
export const UNREADABLE_EVENT_PROBLEM_MS = 3_600_000;
/** The first bytes of a body or a document, in which an XML declaration is looked for. */
export const MAX_XML_DECLARATION_BYTES = 1_024;
/** The first backoff before a failed listener is restarted. It doubles up to `MAX_LISTENER_RETRY_MS`. */
export const FIRST_LISTENER_RETRY_MS = 1_000;
export const MAX_LISTENER_RETRY_MS = 60_000;
export const DEFAULT_MESSAGE_TTL_MS = 60 * 60_000;
/** How long `synchronousResponse` waits for the result of an instance. */
export const SYNCHRONOUS_RESULT_TIMEOUT_MS = 30_000;

export const MAX_WEBHOOK_BODY_BYTES = 10 * 1024 * 1024;
/** The most bytes in the bodies of all webhook requests that are being handled. */
export const MAX_WEBHOOK_BUFFERED_BYTES = 100 * 1024 * 1024;
export const MAX_WEBHOOK_REQUESTS_PER_SECOND = 1_000;
export const MAX_WEBHOOK_CONNECTIONS = 2_000;
/** How long the webhook server waits for an incoming request to arrive completely. */
export const WEBHOOK_REQUEST_TIMEOUT_MS = 30_000;
/** The most parts of a multipart request. Each part becomes a document. */
export const MAX_WEBHOOK_PARTS = 100;
/** How far a signed timestamp may be from the clock, unless the element says otherwise. */
export const DEFAULT_SIGNATURE_TOLERANCE_MS = 5 * 60_000;
/** The largest JSON Web Key Set that a webhook fetches. */
export const MAX_KEY_SET_BYTES = 1024 * 1024;

export const DEFAULT_EMAIL_INTERVAL_MS = 20_000;
/** The largest e-mail that is received, measured in its transfer encoding. */
export const MAX_EMAIL_BYTES = 70 * 1024 * 1024;
export const MAX_EMAIL_ATTACHMENTS = 1_000;
/**
 * How long an e-mail is remembered after it has started an instance. If a crash leaves the e-mail in its folder, it does not
 * start a second instance during this time. An element's `messageTtl` overrides this default.
 */
export const EMAIL_START_TTL_MS = 7 * 24 * 60 * 60_000;
/** How long an IMAP server may be silent. */
export const IMAP_TIMEOUT_MS = 2 * 60_000;

export const DEFAULT_POLLING_INTERVAL_MS = 50_000;
/** The most concurrent requests for the instances that wait at one polling element. */
export const MAX_CONCURRENT_POLLS = 32;
/**
 * A polling failure is reported as a problem of the listener after this many failures in a row, or after this long without a
 * success.
 */
export const LASTING_POLLING_FAILURE = { count: 3, afterMs: 60_000 } as const;

/** The most calls of the language model in one conversation, unless the agent's element sets its own limit (spec 34 §6.1). */
export const DEFAULT_MODEL_CALLS = 10;
export const DEFAULT_MODEL_CALL_TIMEOUT_MS = 3 * 60_000;
/**
 * The first backoff after a provider reports that it is busy without saying for how long. It grows up to `MAX_MODEL_BACKOFF_MS`.
 */
export const FIRST_MODEL_BACKOFF_MS = 2_000;
export const MAX_MODEL_BACKOFF_MS = 2 * 60_000;
/** The longest backoff that a provider can request. It is a day, because some quotas are renewed daily. */
export const MAX_RETRY_AFTER_MS = 24 * 60 * 60_000;
/** How often the installation's AWS credentials are read again, because their file may be replaced. */
export const AWS_CREDENTIALS_REFRESH_MS = 5 * 60_000;
/** The timeout for Google's metadata server. It is short, because outside Google Cloud that address may never respond. */
export const METADATA_SERVER_TIMEOUT_MS = 5_000;
export const DEFAULT_CONTEXT_WINDOW_MESSAGES = 20;
/** The default token limit of an answer. Anthropic requires a limit, and all of its models accept this one. */
export const DEFAULT_ANTHROPIC_MAX_TOKENS = 4_096;
export const MAX_TOOL_CALLS_PER_ANSWER = 128;
/** The longest name of a tool that all providers take. */
export const MAX_TOOL_NAME_CHARACTERS = 64;
/**
 * The largest AI agent conversation that is stored in a variable. The limit leaves room for a job result that contains the
 * conversation twice plus the model's last answer, within `MAX_RESULT_BYTES`.
 */
export const MAX_CONVERSATION_VARIABLE_BYTES = 700_000;
/** The largest total size of the documents in one call of a language model. */
export const MAX_PROMPT_DOCUMENT_BYTES = 32 * 1024 * 1024;
/**
 * The most instances of one AI agent element for which the connector remembers interrupted calls of the language model. It
 * remembers them because they count towards the agent's limit on model calls.
 */
export const MAX_WATCHED_AGENTS = 1_000;
/** The default timeout of one request to an MCP server. */
export const DEFAULT_MCP_TIMEOUT_MS = 60_000;
export const MCP_SESSION_END_TIMEOUT_MS = 2_000;
export const MAX_MCP_LIST_PAGES = 64;

/** The largest total size of the attachments of one e-mail or Slack message. Mail providers accept 20 to 35 MB. */
export const MAX_ATTACHMENT_BYTES = 50 * 1024 * 1024;
/**
 * How long a mail server may be silent. The timeout is long, because the server may scan a message before accepting it, and a
 * retry would send it twice.
 */
export const SMTP_TIMEOUT_MS = 5 * 60_000;
/** The page size with which Slack's users and channels are searched for a name. Slack takes less than 1,000. */
export const SLACK_PAGE_ITEMS = 999;

/** How often a listener reads its `camunda.secrets` again, in ms. The server's own cache lasts as long. */
export const SECRET_REFRESH_MS = 20_000;

/** The most secret references in one request, which is the server's limit. */
export const SECRETS_PER_REQUEST = 20;
