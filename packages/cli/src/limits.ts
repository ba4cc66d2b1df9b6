/** Every bound of the command line, in one place. */

/** `grevy layout` counts the changed elements of a file instead of naming more than these. */
export const MAX_LISTED_LAYOUT_IDS = 10;

/** Largest argument that is read from a file or from standard input, in bytes: more than any gateway takes. */
export const MAX_ARGUMENT_BYTES = 64 * 1024 * 1024;

/** How long `grevy status` waits for the REST API, whose port a firewall may block. */
export const STATUS_TRANSFERS_TIMEOUT_MS = 4_000;

/** How long a command that got no response waits for the topology, which may explain why. */
export const OUTAGE_DIAGNOSIS_TIMEOUT_MS = 3_000;

/** Objects and arrays within each other in a JSON text whose mistake is looked for. */
export const MAX_JSON_DEPTH = 1_000;

/** Longest line of a `--jsonl` input, in bytes. */
export const MAX_JSON_LINE_BYTES = 64 * 1024 * 1024;

/** Lines that the FEEL prompt remembers. */
export const MAX_HISTORY_LINES = 1_000;

/** Output of a job handler that is kept, in bytes; a handler that writes more fails its job. */
export const MAX_HANDLER_OUTPUT_BYTES = 4 * 1024 * 1024;

/** How long a stop may take after the first Ctrl-C before the process ends anyway, in ms. */
export const MAX_STOP_MS = 60_000;

/** Under npm or npx, a second signal within this time counts as a copy of the first, in ms. */
export const FORWARDED_SIGNAL_MS = 500;

/** A table column that is cut to fit the terminal keeps at least so many characters. */
export const MIN_CUT_COLUMN_WIDTH = 12;

/** Rows that a listing shows unless `--limit` says otherwise. */
export const DEFAULT_LISTED_ROWS = 100;

/** Most rows of a listing: more than the server gives in one answer would be no page for people. */
export const MAX_LISTED_ROWS = 10_000;

/** `grevy audit` counts up to this many entries, or as many as it lists. Each may cost a request to the disk. */
export const MAX_COUNTED_ENTRIES = 1_000;

/** `grevy audit` searches this many of the newest entries for each row of `--limit`, because no index finds those of a tenant. */
export const AUDIT_ENTRIES_PER_ROW = 1_000;

/** The largest response of a management endpoint that is read, in bytes. */
export const MAX_MANAGEMENT_RESPONSE_BYTES = 256 * 1024 * 1024;

/** Variables that `grevy instance` shows. */
export const MAX_SHOWN_VARIABLES = 1_000;

/** Characters of a value in the events of `grevy instance`. `--json` has more. */
export const MAX_EVENT_VALUE_WIDTH = 120;

/** Pause between two looks at an instance that is watched, in ms. */
export const WATCH_PAUSE_MS = 1_000;

/** Most rows that one command changes; their keys are held in memory. */
export const MAX_SELECTED_ROWS = 1_000_000;

/** Changes of one command that are on their way: other clients shall not notice it. */
export const CHANGES_IN_FLIGHT = 16;

/** Pause before a busy server is asked again, in ms. */
export const BUSY_PAUSE_MS = 200;

/** Answers "busy" to one change before it counts as failed. */
export const MAX_BUSY_RESPONSES = 50;

/** Largest sample inputs that the page of `grevy preview` may send, in bytes. */
export const MAX_PREVIEW_VARIABLES_BYTES = 4 * 1024 * 1024;

/** How often `grevy deploy --watch` and `grevy preview` poll the models, in ms. */
export const MODEL_POLL_MS = 250;

/** How often `grevy dev` polls at most, in ms. A saved file is applied once two polls agree. */
export const DEV_POLL_MS = { models: 100, code: 250, problems: 1_000 } as const;

/** The share of a processor that each of its polls may take while no file event arrives. */
export const DEV_IDLE_POLL_SHARE = 0.002;

/** Source files and folders that `grevy dev` polls. */
export const MAX_WATCHED_FILES = 50_000;

/** How long after starting the application `grevy dev` keeps quiet about jobs without a worker, in ms. */
export const APPLICATION_START_MS = 5_000;

/** How long the application may take to finish its jobs before `grevy dev` kills it, in ms. */
export const APPLICATION_STOP_MS = 2_000;

/** How long `grevy dev` waits for killed processes whose end it cannot observe, in ms. */
export const KILLED_PROCESS_MS = 300;

/** How long a saved file must stay the same before `grevy preview` reads it, in ms. */
export const MODEL_SETTLE_MS = 60;

/** How often `grevy deploy --watch` retries while the gateway is unreachable, in ms. */
export const DEPLOY_RETRY_MS = 2_000;

/** Timeout of a request to the management port, in ms. Deleting a large backup takes longest. */
export const MANAGEMENT_TIMEOUT_MS = 120_000;

/** The width of a progress bar, how often a terminal gets it, and how often any other output gets a line instead. */
export const PROGRESS_BAR = { columns: 12, redrawMs: 250, plainLineMs: 10_000 } as const;

/** How often `grevy backup create` polls the state of its backup, in ms. */
export const BACKUP_POLL_MS = 250;

/** How often `grevy cluster` polls the progress of a change, in ms. */
export const CLUSTER_POLL_MS = 250;

/** How long a command keeps polling a server that does not respond, in ms. */
export const CLUSTER_UNREACHABLE_MS = 60_000;

/** How long a worker waits until the server shows the incident of a job, in ms, and the pause between two looks. */
export const INCIDENT_WAIT_MS = 2_000;
export const INCIDENT_POLL_MS = 100;

/** `grevy resolve` checks so many resolved incidents with one search, and repeats the search so often while the read model is behind. */
export const VERIFIED_INCIDENTS_PER_SEARCH = 500;
export const RESOLUTION_POLLS = 30;

/** Largest file of records that `grevy replay` reads, in bytes. */
export const MAX_REPLAYED_BYTES = 256 * 1024 * 1024;

/** Characters of a message that `grevy check` prints; `--json` has all of them. */
export const MAX_FINDING_LENGTH = 600;

/** How often `grevy migrate --strict` checks an instance again that has moved on since its last check. */
export const MAX_STRICT_RECHECKS = 5;

/** Instances in one request of `grevy migrate --dry-run`, so that each is answered well within the request timeout. */
export const DRY_RUN_INSTANCES_PER_REQUEST = 500;

/** Least timeout of a request of an import or an export, in ms. A request that timed out is sent again, which adds to the load. */
export const IMPORT_REQUEST_TIMEOUT_MS = 60_000;

/** How often the progress of an import is shown anew, in ms. */
export const IMPORT_PROGRESS_MS = 100;

/** Keys, users or differences that one item of an import's report lists; `--json` has more. */
export const MAX_LISTED_SUBJECTS = 10;

/** Orders that `grevy demo` places while it runs, so that a forgotten demo does not fill the memory. */
export const MAX_DEMO_ORDERS = 1_000;

/** How long `grevy demo` waits for a search to show an incident of its history, in ms. */
export const DEMO_SEARCH_TIMEOUT_MS = 30_000;

/** The documents that `grevy documents delete` sends in one request, so that each is answered within the request timeout. */
export const DOCUMENTS_PER_DELETION = 20;

/** The cases that `grevy erase` sends in one request, so that each response can confirm their erasure. */
export const CASES_PER_ERASURE = 100;

/** After this time, a deployment starts no further request for its warnings about running instances. */
export const RELEASE_WARNINGS_TIMEOUT_MS = 10_000;

/** A dry run lists the inputs of so many failed steps. It checks all of them. */
export const MAX_PREVIEWED_STEPS = 20;

/** A command that can do without the REST API waits so long for its first response. */
export const REST_PROBE_TIMEOUT_MS = 2_000;

/** One search for a variable covers this many instances. */
export const INSTANCES_PER_VARIABLE_SEARCH = 500;
