/** The limits of connectors (docs/reference/limits.md). */

/** The variables that one job reports, as JSON (spec 34 §2.2). The engine copies them, and takes 4 MB in all. */
export const MAX_RESULT_BYTES = 1_500_000;
/** A job's error message is cut here. */
export const MAX_ERROR_MESSAGE_CHARACTERS = 6_000;
/** The beginning of a response that the incident of a failed HTTP call quotes. */
export const MAX_EXCERPT_CHARACTERS = 300;
/** The nesting of JSON that a connector reads. Masking and writing it are recursive. */
export const MAX_JSON_DEPTH = 1_000;
/** The digits of a number in that JSON. The time to convert an integer grows faster than its length. */
export const MAX_JSON_DIGITS = 10_000;
/** One FEEL expression of a connector, during which no other job goes on. */
export const EXPRESSION_BUDGET_MS = 2_000;

/** Jobs that one connector works on at the same time. */
export const DEFAULT_CONCURRENT_JOBS = 48;
/** A process, or a tenant, starts a job only while it runs fewer than so many for each free slot: alone, 32 and 40 of 48. */
export const RUNNING_JOBS_PER_FREE_SLOT = { process: 2, tenant: 5 } as const;
/** Activated jobs that wait for a slot, as shares of the slots: at most, and when the worker polls again. */
export const WAITING_JOBS_SHARE = { max: 1 / 2, polling: 1 / 4 } as const;
/** A process is stalled when one of its jobs has waited so long for a slot. */
export const STALLED_AFTER_MS = 1_000;
/** The backoff of a job that is yielded because its process is stalled. */
export const YIELD_BACKOFF_MS = { min: 2_000, max: 10 * 60_000 } as const;
/** How long a job is locked. The lock is renewed while the job runs, so this is how long a killed worker delays it. */
export const DEFAULT_LEASE_MS = 60_000;
/** A job that takes longer is aborted and fails, unless its connector has a timeout of its own. */
export const DEFAULT_JOB_TIMEOUT_MS = 15 * 60_000;
/** How long running jobs may go on after the connectors were told to stop. */
export const STOP_TIMEOUT_MS = 10_000;

export const DEFAULT_CONNECT_TIMEOUT_MS = 20_000;
export const MAX_CONNECT_TIMEOUT_MS = 120_000;
/** How long a target may be silent. */
export const DEFAULT_READ_TIMEOUT_MS = 20_000;
/** The same for `network.fetch`, whose responses may be streams of events. */
export const FETCH_READ_TIMEOUT_MS = 5 * 60_000;
/** One HTTP request with its redirects, however steadily the response arrives. */
export const MAX_REQUEST_MS = DEFAULT_JOB_TIMEOUT_MS;
/** The body of a response, before and after decompression (spec 34 §3.3), and a document. */
export const MAX_RESPONSE_BYTES = 50 * 1024 * 1024;
/** Settings of `clientTls` whose connections are kept. */
export const MAX_CACHED_TLS_CLIENTS = 100;

/** One SQL statement, unless the connection has the property `socketTimeout`. */
export const DEFAULT_SQL_TIMEOUT_MS = 5 * 60_000;
/** With connecting and cancelling, it stays below `DEFAULT_JOB_TIMEOUT_MS`. */
export const MAX_SQL_TIMEOUT_MS = 12 * 60_000;
/** How long the database has to confirm that a statement is cancelled. */
export const SQL_CANCEL_TIMEOUT_MS = 5_000;
/** The result of one statement, as the database sends it. */
export const MAX_SQL_RESULT_BYTES = 16 * 1024 * 1024;
/** The hosts in one URL, which are tried one after the other. */
export const MAX_SQL_HOSTS = 16;
export const MAX_SQL_ROWS = 100_000;
/** PostgreSQL takes no more. */
export const MAX_SQL_PARAMETERS = 65_535;

/** Of a listener that keeps fetching tokens, the credentials that were used last are masked. */
export const MAX_MASKED_CREDENTIALS = 100;
/** A token or another credential. Each is kept in memory, and searched for in every result. */
export const MAX_CREDENTIAL_CHARACTERS = 32 * 1024;
/** Compiled expressions that are kept. */
export const MAX_CACHED_EXPRESSIONS = 1_000;
/** Process definitions whose models are kept. */
export const MAX_CACHED_DEFINITIONS = 200;
/** OAuth tokens that are kept. */
export const MAX_CACHED_TOKENS = 1_000;
/** A token is renewed so long before it expires (spec 34 §3.1). */
export const TOKEN_EXPIRY_MARGIN_MS = 10_000;

/** A job can arrive before searches know its definition. It is asked for so often, with growing pauses: about 6 s. */
export const DEFINITION_ATTEMPTS = 8;
export const FIRST_DEFINITION_RETRY_MS = 50;
/** The backoff of a job whose model could not be read. */
export const UNREADABLE_MODEL_BACKOFF_MS = 10_000;
/** The page size of searches. */
export const SEARCH_PAGE_ITEMS = 500;
/** Places with secrets in the value of one expression. Mappings that repeat each other could double them at each step. */
export const MAX_SECRET_PLACES = 1_000;
/** Alternatives, and characters of each, that are traced for the URL of a task with a stored credential. Others count as not written. */
export const MAX_TRACED_TEXTS = 250;
export const MAX_TRACED_CHARACTERS = 500;

/** How often the deployed inbound elements, and the instances that wait at a polling element, are read. */
export const DEFAULT_DISCOVERY_INTERVAL_MS = 2_000;
/** In every so many of these rounds, it is read which older versions still have running instances. */
export const OLDER_VERSIONS_ROUNDS = 10;
/** The state of the listeners is reported to the gateway at least so often. */
export const REPORT_INTERVAL_MS = 5_000;
export const REJECTED_REPORT_RETRY_MS = 60_000;
/** How long connectors that stop wait for the gateway to take their last report. */
export const LAST_REPORT_TIMEOUT_MS = 1_000;
/** The last events that are reported of one listener. */
export const MAX_REMEMBERED_EVENTS = 10;
/** A listener that has failed is started again after a pause, which doubles between these two. */
export const FIRST_LISTENER_RETRY_MS = 1_000;
export const MAX_LISTENER_RETRY_MS = 60_000;
export const DEFAULT_MESSAGE_TTL_MS = 60 * 60_000;
/** How long `synchronousResponse` waits for the result of an instance. */
export const SYNCHRONOUS_RESULT_TIMEOUT_MS = 30_000;

export const MAX_WEBHOOK_BODY_BYTES = 10 * 1024 * 1024;
/** The bodies of all requests that are being handled. */
export const MAX_WEBHOOK_BUFFERED_BYTES = 100 * 1024 * 1024;
export const MAX_WEBHOOK_REQUESTS_PER_SECOND = 1_000;
export const MAX_WEBHOOK_CONNECTIONS = 2_000;
/** How long a request may take to arrive. */
export const WEBHOOK_REQUEST_TIMEOUT_MS = 30_000;
/** The parts of a multipart request; each becomes a document. */
export const MAX_WEBHOOK_PARTS = 100;
/** How far a signed timestamp may be from the clock, unless the element says otherwise. */
export const DEFAULT_SIGNATURE_TOLERANCE_MS = 5 * 60_000;
/** The JSON Web Key Set of a webhook. */
export const MAX_KEY_SET_BYTES = 1024 * 1024;

export const DEFAULT_EMAIL_INTERVAL_MS = 20_000;
/** An e-mail that is received, as it is transferred. */
export const MAX_EMAIL_BYTES = 70 * 1024 * 1024;
export const MAX_EMAIL_ATTACHMENTS = 1_000;
/** For so long an e-mail that a crash has left in its folder starts no second instance, unless the element has a `messageTtl`. */
export const EMAIL_START_TTL_MS = 7 * 24 * 60 * 60_000;
/** How long an IMAP server may be silent. */
export const IMAP_TIMEOUT_MS = 2 * 60_000;

export const DEFAULT_POLLING_INTERVAL_MS = 50_000;
/** The requests that the instances at one polling element make at the same time. */
export const MAX_CONCURRENT_POLLS = 32;
/** A polling request that has failed this often in a row, or has not succeeded for this long since a failure, is a problem. */
export const LASTING_POLLING_FAILURE = { count: 3, afterMs: 60_000 } as const;

/** Calls of the language model in one conversation, unless the agent's element has a limit of its own (spec 34 §6.1). */
export const DEFAULT_MODEL_CALLS = 10;
export const DEFAULT_MODEL_CALL_TIMEOUT_MS = 3 * 60_000;
/** The pause after a provider has said that it is busy, but not for how long. It grows between these two. */
export const FIRST_MODEL_BACKOFF_MS = 2_000;
export const MAX_MODEL_BACKOFF_MS = 2 * 60_000;
/** The longest pause that a provider can ask for. Some quotas are renewed daily. */
export const MAX_RETRY_AFTER_MS = 24 * 60 * 60_000;
/** The installation's AWS credentials are read again so often, because a file with them may be replaced. */
export const AWS_CREDENTIALS_REFRESH_MS = 5 * 60_000;
/** Outside Google Cloud, nothing may answer at the address of its metadata server. */
export const METADATA_SERVER_TIMEOUT_MS = 5_000;
export const DEFAULT_CONTEXT_WINDOW_MESSAGES = 20;
/** Anthropic requires a limit for each answer, and all its models take this one. */
export const DEFAULT_ANTHROPIC_MAX_TOKENS = 4_096;
export const MAX_TOOL_CALLS_PER_ANSWER = 128;
/** The longest name of a tool that all providers take. */
export const MAX_TOOL_NAME_CHARACTERS = 64;
/** A result may hold the conversation twice, and the last answer besides, within `MAX_RESULT_BYTES`. */
export const MAX_CONVERSATION_VARIABLE_BYTES = 700_000;
/** The documents in one call of a language model. */
export const MAX_PROMPT_DOCUMENT_BYTES = 32 * 1024 * 1024;
/** Instances of one agent element whose replaced jobs are counted. */
export const MAX_WATCHED_AGENTS = 1_000;
/** One request to an MCP server. */
export const DEFAULT_MCP_TIMEOUT_MS = 60_000;
export const MCP_SESSION_END_TIMEOUT_MS = 2_000;
export const MAX_MCP_LIST_PAGES = 64;

/** The attachments of one e-mail or Slack message together. Mail providers take 20 to 35 MB. */
export const MAX_ATTACHMENT_BYTES = 50 * 1024 * 1024;
/** How long a mail server may be silent. It may scan a message before it accepts it, and a retry would send it twice. */
export const SMTP_TIMEOUT_MS = 5 * 60_000;
/** The page size with which Slack's users and channels are searched for a name. Slack takes less than 1,000. */
export const SLACK_PAGE_ITEMS = 999;

/** How often a listener reads its `camunda.secrets` again, in ms. The server's own cache lasts as long. */
export const SECRET_REFRESH_MS = 20_000;

/** References in one request to the server, which takes no more. */
export const SECRETS_PER_REQUEST = 20;
