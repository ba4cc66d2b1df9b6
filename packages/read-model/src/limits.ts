/** Every bound of the read model, in one place. */

/** How long a process instance stays in the history after its end, unless a setting says otherwise. */
export const DEFAULT_RETENTION_MS = 30 * 86_400_000;

/** The default of how long audit entries are kept, also where the history is deleted or expires sooner. */
export const DEFAULT_AUDIT_RETENTION_MS = 30 * 86_400_000;

/** Characters of the instructions in the audit entry of a rejected start. An accepted start names only elements of its model. */
export const MAX_REJECTED_INSTRUCTIONS_LENGTH = 512;

/** Shorter strings and numbers of masked variables are not looked for in other texts, where they appear by chance. */
export const MIN_MASKED_VALUE_LENGTH = 3;

/** Up to this length, such a value is recognized only where it stands as a whole word. */
export const MAX_MASKED_WORD_LENGTH = 5;

/** A longer value is recognized by this many of its first characters, since messages shorten what they quote. */
export const MASKED_PREFIX_LENGTH = 16;

/** A longer string under a masked name in a connector's error stays hidden. */
export const MAX_SHOWN_SENTENCE_LENGTH = 1000;

/** The sentences of an instance's errors stay hidden if their number times that of its masked values is larger. */
export const MAX_COMPARED_SENTENCE_VALUES = 100_000;

/** A pattern with more `?` finds no text that has a hidden part. */
export const MAX_WILDCARDS_IN_MASKED_TEXT = 32;

/** Process instances whose variables one query keeps in memory for masking. */
export const MAX_KEPT_INSTANCE_MASKS = 100;

/** Process instances whose masked values are read together. With more values than these limits allow, each is read on its own. */
export const INSTANCE_MASKS_PER_READ = 50;
export const MAX_PLAIN_VALUE_ROWS = 10_000;
export const PLAIN_VALUES_RESULT_SHARE = 1 / 4;

/** Up to this many masked values, a text is searched for each of them in turn. */
export const MAX_SEPARATELY_SEARCHED_VALUES = 16;

/** Deployed files whose constants a query thread keeps for masking, and the size up to which it keeps those of a file. */
export const MAX_KEPT_MODEL_SOURCES = 64;
export const MAX_KEPT_MODEL_BYTES = 256 * 1024;

/** Rows in which a search by an exact text checks whether that text is hidden. Each check reads all variables of an instance. */
export const MAX_CHECKED_EXACT_MATCHES = 50;

/** Milliseconds after which a change is written although no query has needed it. */
export const MAX_WRITE_DELAY_MS = 1_000;

/** The least milliseconds between two transactions that readers cause. */
export const WRITE_PAUSE_MS = 50;

/**
 * A position that so many transactions have not reached no longer hurries the next ones. It may lie beyond the end of the log, as
 * when a client has kept it from before a restore.
 */
export const MAX_WRITES_FOR_POSITION = 20;

/** Milliseconds that a change waits for others before it is announced. Every query after that sees the change. */
export const ANNOUNCEMENT_PAUSE_MS = 50;

/**
 * While records keep coming and no reader waits, an announcement is put off for up to so many pauses: an instance that begins and
 * ends meanwhile is written once. As long as a file has only `FEW_ROWS` to write, that gains little.
 */
export const MAX_ANNOUNCEMENT_PAUSES = 10;
export const FEW_ROWS = 50;

/** Records have stopped coming when so many pauses have ended since the last one. Under load they come about once a pause. */
export const IDLE_ANNOUNCEMENT_PAUSES = 3;

/** Milliseconds that a query waits for the write of announced changes. After that, it reads what the file has. */
export const MAX_ANNOUNCED_WAIT_MS = 2_000;

/** Rows that wait to be written; more are written at once. */
export const MAX_UNWRITTEN_ROWS = 5_000;

/** So many characters of a text that waits to be written count as one more row. */
export const CHARACTERS_PER_ROW = 1_000;

/** Rows of one table that stay in memory between two writes, for all partitions on a thread; each has at least the second. */
export const MAX_CACHED_ROWS = 4_000;
export const MIN_CACHED_ROWS = 300;

/** A variable with a longer value leaves the memory when it has been written, and is read again if it changes. */
export const MAX_CACHED_VALUE_LENGTH = 1_000;

/** Definitions whose elements stay in memory. */
export const MAX_CACHED_DEFINITIONS = 200;

/** Definitions with joins whose paths stay in memory. Any other one is parsed again for a check for deadlocks. */
export const MAX_CACHED_FLOW_GRAPHS = 1_000;

/** The scan for deadlocks after an upgrade yields to the event loop after this many scopes. */
export const SCOPES_PER_DEADLOCK_SCAN = 2_000;

/** Batch operations whose type and sender stay in memory for the audit log; more than one write can hold. */
export const MAX_CACHED_BATCH_OPERATIONS = MAX_UNWRITTEN_ROWS;

/** Audit entries of commands that have found nothing, for each actor, partition and period; further ones are counted. */
export const NOT_FOUND_ENTRIES_PER_ACTOR = 150;
export const NOT_FOUND_PERIOD_MS = 60_000;

/** Milliseconds that a writer waits for another one, of another partition. */
export const LOCK_TIMEOUT_MS = 10_000;

/**
 * Megabytes of new objects in the thread that answers, enough for some thousands of rows. By default V8 takes many times as
 * much before it cleans up.
 */
export const YOUNG_GENERATION_MB = 8;

/**
 * Pages of 4 KiB in the file beside the database before they are moved there. Indexes change the same pages again and again,
 * and the more of them are moved together, the less is written.
 */
export const MAX_LOG_PAGES = 4_000;

/** Kibibytes of pages that a connection keeps. */
export const PAGE_CACHE_KIB = 8_192;

/**
 * Before 3.51.3, two writing connections can corrupt a database (https://sqlite.org/wal.html#walresetbug). This version also
 * tells damage from an index entry that another version has rounded differently. The Dockerfile repeats the number.
 */
export const MIN_SQLITE_VERSION = '3.53.0';

/** A file of up to this size gets SQLite's integrity check when it is opened or sent as an image. Larger ones are left to the scrub. */
export const MAX_CHECKED_FILE_BYTES = 4 * 1024 * 1024;

/** An open image checks the size of the write-ahead log with this period, and waits this long for the write lock. */
export const IMAGE_CHECK_PERIOD_MS = 100;
export const IMAGE_LOCK_TIMEOUT_MS = 1_000;

/** An image preserves or checkpoints at most so many pages of the write-ahead log while writers wait for it. */
export const MAX_LOCKED_PAGES = 2 * MAX_LOG_PAGES;

/** A gap is filled in steps of so many restored bytes or checked rows, between which its thread does other work. */
export const RESTORING_STEP = { bytes: 2 * 1024 * 1024, rows: 2_000 } as const;

/** Each such step needs this much free space, for the write-ahead log and the pages that it moves into the file. */
export const RESTORING_STEP_SPACE_BYTES = 32 * 1024 * 1024;

/** Rows, or entries of an index, that a scrub reads in one transaction. */
export const SCRUBBED_ROWS_PER_STEP = 500;
export const SCRUBBED_ENTRIES_PER_STEP = 4_000;

/** Keys that share a checksum in the scrub. A write makes all their rows be looked up. Stored positions depend on this number. */
export const KEYS_PER_SCRUB_BUCKET = 8_192;

/** Statements that a thread keeps prepared, each of a few ten kilobytes. */
export const MAX_KEPT_STATEMENTS = 200;

/** Conditions on business values that a connection keeps compiled. */
export const MAX_KEPT_VALUE_MATCHES = 100;

/** An instance with more user tasks keeps each overwritten large value, without checking whether a task has ended with it. */
export const MAX_CHECKED_TASKS = 1_000;

/** Characters of a variable that stand in its row; the rest is elsewhere. */
export const MAX_INLINE_VALUE_LENGTH = 8_191;

/** Characters of a variable's value that its index holds. */
export const INDEXED_VALUE_LENGTH = 64;

/** A block of the indexes of values takes at least so many variables. Its pages then still fit into the cache. */
export const VARIABLES_PER_BLOCK = 130_000;

/** The next block begins once so many more variables were written with a lag of `BLOCK_LAG_RECORDS` than without. */
export const LATE_VARIABLES_PER_BLOCK = 20_000;
export const BLOCK_LAG_RECORDS = 1_000;

/** An older file with up to so many variables gets blocks when it is opened, which takes less than a second. */
export const MAX_REINDEXED_VARIABLES = 200_000;

/** Rows that are counted at once when no counter knows their number. More are counted in the background for a program that asks again. */
export const MAX_COUNTED_ROWS = 10_000;

/** Totals counted in the background that are remembered, and searches that wait for theirs. */
export const MAX_KNOWN_TOTALS = 1_000;
export const MAX_WAITING_COUNTS = 100;
export const MAX_WAITING_COUNT_BYTES = 8 * 1024 * 1024;

/** Milliseconds that such a total is shown before it is counted again; at least so many times as long as the count took. */
export const TOTAL_LIFETIME_MS = 5_000;
export const RESTS_PER_COUNT = 10;

/** Values of a list that are parameters of their own; SQLite takes 32,766 in all, so a longer list becomes one. */
export const MAX_LISTED_VALUES = 1_000;

/** Conditions that follow each other without brackets; SQLite nests each one deeper, and allows 1,000 levels. */
export const MAX_CHAINED_CONDITIONS = 100;

/** Rows of one page. */
export const MAX_PAGE_SIZE = 10_000;

/** Rows from which on a list that is sorted by what they refer to is put together group by group. */
export const MIN_GROUPED_ROWS = 1_000;

/** The time of a query, including its wait for a thread. It is below the timeout of a request to another broker. */
export const QUERY_TIMEOUT_MS = 30_000;

/** The same for a total that is counted in the background. */
export const COUNT_TIMEOUT_MS = 300_000;

/** How long a query may run on the first and on the second query thread if others wait. It then starts again on the next thread. */
export const QUICK_TIME_SLICE_MS = 100;
export const LONG_TIME_SLICE_MS = 2_000;

/** How long the second query thread and the one for scans outlive their last query. A start takes longer than most queries, and pages repeat them. */
export const LONG_THREAD_KEEP_ALIVE_MS = 30_000;

/** Sets of query threads that the replicas of one broker share, if it has a core to spare for each. */
export const MAX_QUERY_THREAD_SETS = 4;

/** How often a busy query thread is checked for a query that overruns its time slice or its deadline. */
export const THREAD_CHECK_INTERVAL_MS = 250;

/** Shares of the heap: for the queries that wait at one read model, for one result, and for all results that are being assembled. */
export const WAITING_QUERIES_HEAP_SHARE = 1 / 8;
export const RESULT_HEAP_SHARE = 1 / 8;
export const HELD_RESULTS_HEAP_SHARE = 1 / 4;

/** Of a result's bytes: the masked values of all instances of a page. An instance whose values do not fit has all its texts hidden. */
export const MASKS_RESULT_SHARE = 1 / 2;

/** Bytes of a result, however large the heap is. A string of V8 ends at 512 MB. */
export const MAX_RESULT_BYTES = 400 * 1024 * 1024;

/** Rows of a page that are read between two checks of its size. */
export const ROWS_PER_SIZE_CHECK = 500;

/** Characters of an SQL statement, on the first query thread and on any. SQLite cannot be interrupted while it prepares one. */
export const MAX_QUICK_STATEMENT_LENGTH = 100_000;
export const MAX_STATEMENT_LENGTH = 4_000_000;

/** A query thread reopens its connection after so many characters of statements and long parameters, to free the cached ones. */
export const MAX_CONNECTION_INPUT_LENGTH = 4_000_000;
export const MIN_COUNTED_PARAMETER_LENGTH = 10_000;

/** The product of the lengths of a pattern and a value up to which SQLite compares them, which cannot be interrupted. */
export const MAX_GLOB_STEPS = 200_000;

/** Characters of a value that SQLite looks for in a JSON text, to rule the text out without parsing it. */
export const MAX_PREFILTER_LENGTH = 64;

/** Steps of a filter that is applied outside of the query threads. A compared character is one step. */
export const MAX_IN_MEMORY_STEPS = 20_000_000;
export const STEPS_PER_COMPARISON = 5;
export const STEPS_PER_PATTERN_CHARACTER = 50;

/** Rows that a result may read while others wait for theirs: about a tenth of a second. */
export const MAX_QUICKLY_READ_ROWS = 100_000;

/**
 * Rows that are read to find out what is sooner: to begin with the rows of a list, or with what its filter has them have,
 * such as variables.
 */
export const MAX_TRIED_ROWS = 5_000;

/** So many variables or other related rows are looked up without asking how many rows the rest of the filter leaves. */
export const FEW_LOOKED_UP_ROWS = 128;

/** Up to so many rows that a period or another selective condition leaves are tried, instead of reading other periods. */
export const MAX_FEW_CANDIDATES = 20_000;

/** Passing so many entries of the index of values costs less than reading the variables of one such row. */
export const ENTRIES_PER_CANDIDATE = 4;

/** Passing so many entries of an index takes as long as reading one row. */
export const ENTRIES_PER_ROW = 8;

/** A variable that is looked up counts as so many neighbouring rows, because it is on a page of its own. */
export const ROWS_PER_LOOK_UP = 3;

/** Rows that a search with a full page reads for a total that its caller only shows. */
export const MAX_ROWS_FOR_OPTIONAL_TOTAL = 60_000;

/** Such a total stops at this number if nothing narrows the search, because each counted match may cost a disk request. */
export const MAX_OPTIONAL_TOTAL = 1_000;

/** A query that has read so many rows counts as a scan of the history, whatever its filter is. */
export const MAX_ROWS_WITHOUT_SCAN = 2_000_000;

/** Rows after which a page is looked for by the variables that its instances have, if very many have them. */
export const FEW_TRIED_ROWS = 500;

/** Rows after which a count by such a variable also tries to begin with the other conditions of its filter. */
export const MAX_ROWS_COUNTED_BY_VARIABLE = 30_000;

/** Instances with such a variable that are looked at for a page. */
export const MAX_LISTED_OWNERS = 20_000;

/** Variables that are looked at for each of these, to know which ones are candidates. */
export const SAMPLES_PER_OWNER = 20;

/** The newest messages and subscriptions with a similar correlation key that one of the other kind is compared with. */
export const MAX_NEAR_MISS_CANDIDATES = 20;

/** Message start events that a message is compared with. */
export const MAX_COMPARED_START_EVENTS = 1_000;

/** Near misses that are listed for one message or subscription. */
export const MAX_NEAR_MISSES = 3;

/** Keys that a change names; with more it is incomplete. */
export const MAX_NAMED_CHANGES = 100;

/** Incidents that one change tells of one by one; the others are only counted. */
export const MAX_NAMED_INCIDENTS = 10;

/** Characters of an error message in the log of the server. */
export const MAX_LOGGED_MESSAGE_LENGTH = 300;

/** Milliseconds until a write that has failed is tried again. */
export const RETRY_PAUSE_MS = 1_000;

/** The instances that one step of the cleanup removes, and their rows. Both grow by the rows written since the step before. */
export const INSTANCES_PER_CLEANUP = 2_000;
export const ROWS_PER_REMOVAL = 20_000;

/** Where removing so many takes longer than this, a step removes fewer, down to this share. */
export const MAX_REMOVAL_MS = 400;
export const MIN_REMOVAL_SHARE = 0.1;

/** So many bytes of a removed text count as one more row. */
export const BYTES_PER_REMOVED_ROW = 1_000;

/** While records arrive, the cleanup pauses this long after a step, so that they are written between the steps. */
export const BUSY_CLEANUP_PAUSE_MS = 200;

/** Rows that one step of the cleanup removes from a table, among those that belong to no instance. */
export const ROWS_PER_CLEANUP = 5_000;

/** Rows that one step of the cleanup checks in a table whose expired rows no index finds. Each may cost a request to the disk. */
export const CHECKED_ROWS_PER_CLEANUP = 100;

/** The cleanup runs twice within the shortest retention, as far as these bounds allow. */
export const MIN_CLEANUP_PERIOD_MS = 1_000;
export const MAX_CLEANUP_PERIOD_MS = 60_000;

/** Free pages of 4 KiB go back to the file system when there are more than so many, and than this share of the file. */
export const MIN_RELEASED_PAGES = 64;
export const MAX_FREE_PAGE_SHARE = 0.1;

/** No idle file keeps more free pages (256 MiB), because a broker that has stopped for a full disk does not reuse them. */
export const MAX_FREE_PAGES = 65_536;

/** A load keeps a free page for so many records of one period of the cleanup. Its rate is measured over at least this time. */
export const RECORDS_PER_KEPT_PAGE = 16;
export const LOAD_WINDOW_MS = 5_000;

/** A sweep begins every hour, or once within the shortest retention. */
export const MAX_SWEEP_PERIOD_MS = 3_600_000;

/** A sweep works for this long at a time. */
export const SWEEP_STEP_MS = 10;

/** Names or deleted resources that a sweep removes in one transaction. */
export const ROWS_PER_SWEEP = 200;

/** How often a running instance loses its old history within its retention. */
export const TRIMS_PER_RETENTION = 8;

/** Characters of the old values of a running instance that are in memory while their copies are searched. */
export const CHARACTERS_PER_TRIM = 4 * 1024 * 1024;

/** Free pages that one step of the cleanup gives back. */
export const PAGES_PER_CLEANUP = 500;

/** The erasure holds the write lock for this many pages at a time, and waits this long for readers and writers (ADR 278). */
export const ERASED_PAGES_PER_STEP = 500;
export const ERASURE_LOCK_TIMEOUT_MS = 50;

/** Milliseconds for which the hourly counts of incidents and of usage are kept: 90 days, and two years. */
export const INCIDENT_COUNTS_RETENTION_MS = 90 * 86_400_000;
export const USAGE_RETENTION_MS = 730 * 86_400_000;

/** Elements, variables and positions of one instance that a point-in-time state holds. */
export const MAX_POINT_IN_TIME_ENTRIES = 5_000;

/** Calls that are followed upwards. */
export const MAX_CALL_DEPTH = 10_000;

/** Characters of the message of each failure of a job that are kept; the last one is kept whole. */
export const MAX_FAILURE_MESSAGE_LENGTH = 500;

/** Hours for which it is counted how many instances have ended. */
export const FINISHED_HOURS = 24;

/** Of more instances, or of more element instances or flows, paths and heat maps read a sample. */
export const MAX_SAMPLED_INSTANCES = 500;
export const MAX_SAMPLED_ROWS = 15_000;

/** Instances in a list of the slowest ones, elements that are named for each, and element instances that are read for that. */
export const SLOWEST_INSTANCES = 10;
export const SLOWEST_ELEMENTS = 3;
export const MAX_ELEMENTS_OF_SLOW_INSTANCE = 2_000;

/** The busiest instances that are listed. They are found among so many of the newest elements of each partition, within the period. */
export const BUSIEST_INSTANCES = 10;
export const BUSY_ELEMENTS_PER_PARTITION = 5_000;
export const BUSY_PERIOD_MS = 5 * 60_000;

/** Rows that the selection of a batch operation reads at a time. */
export const SELECTED_ITEMS_PER_PAGE = 1_000;

/** The process instances that one erasure may select, with the called ones. A single case may have more. */
export const MAX_ERASED_INSTANCES = 100_000;

/** How long the deletion of a removed instance's documents is tried, for example while their store is down. */
export const RELEASED_REFERENCE_RETENTION_MS = 7 * 86_400_000;

/** The deletion is also tried for at least this long while the server runs, which is enough for several sweeps of the documents. */
export const RELEASED_REFERENCE_GRACE_MS = { wallClock: 30 * 60_000, controlledClock: 10_000 } as const;

/** Milliseconds to wait for the read model before a resource's history is selected, and until a batch operation is shown. */
export const SELECTION_WAIT_MS = 10_000;

/** Versions of processes whose deadline a query thread remembers, so that it need not parse their files for each check of problems. */
export const MAX_CACHED_DEADLINES = 100_000;

/** The oldest and the newest retried jobs of an element that a check of problems reads, and how far it looks for the next job of each. */
export const RETRIED_JOB_SAMPLE = { atEachEnd: 20, followingJobs: 100 } as const;

/** The latest completions of a job type from which the list of problems judges its pace and its timeouts. */
export const COMPLETED_JOB_SAMPLE = 200;

/** The latest finished jobs of a type among which the list of problems looks for one of a worker that may be hung. */
export const FINISHED_JOB_SAMPLE = 20_000;

/** The latest timeouts whose job types the list of problems examines. */
export const JOB_TIMEOUT_SAMPLE = 1_000;

/** Pause between two checks whether every partition shows a new or changed batch operation, in ms. */
export const BATCH_OPERATION_POLL_MS = 20;

/** Up to so many open tasks of a candidate are looked up and sorted; of more, the page is found sooner in the order of the list. */
export const MAX_LOOKED_UP_TASKS = 15_000;

/** Characters of the output collections that stay in memory between transactions. Others are read back when they change. */
export const MAX_CACHED_LISTS_LENGTH = 8 * 1024 * 1024;

/** Current steps that a request lists; it says if there are more. */
export const MAX_STEPS_OF_REQUEST = 20;

/** Active element instances that are read to find those steps. */
export const MAX_ELEMENTS_OF_REQUEST = 1_000;

/** The latest past steps that the timeline of a request lists. */
export const MAX_PAST_STEPS_OF_REQUEST = 200;

/** The events of an instance that one page lists. */
export const MAX_EVENTS_PER_PAGE = 500;

/** The called instances whose events are listed with those of their caller. Each has a list of its own too. */
export const MAX_CALLS_WITH_EVENTS = 1_000;

/** The innermost loop items and call activities that an event names. */
export const MAX_SCOPES_OF_EVENT = 5;

/** The activated elements that the event of a modification names. */
export const MAX_TARGETS_OF_EVENT = 100;

/** The events list the newest missed messages, among the newest messages with the name and key of each of the newest subscriptions. */
export const MAX_MISSED_MESSAGES = 100;
export const MAX_MESSAGES_OF_ADDRESS = 100;
export const MAX_SUBSCRIPTIONS_WITH_EVENTS = 200;

/** The end event that is an instance's outcome is among the last elements of its scope. The limit bounds the cost of a list. */
export const MAX_ELEMENTS_AFTER_OUTCOME = 1_000;

/** The call activities of an instance that say what their called instances wait for, and the depth to which they follow calls. */
export const MAX_EXPLAINED_CALLS = 20;

/** The variables that one event lists, and the characters of the values of one page. The others are only counted. */
export const MAX_VARIABLES_OF_EVENT = 50;

/** An event shows an overwritten list as a whole if more of its parts than these have changed. */
export const MAX_CHANGED_PARTS_OF_LIST = 10;
export const MAX_EVENT_VALUES_LENGTH = 500_000;

/** Submitted variables that a request shows. */
export const MAX_SUBMITTED_VARIABLES = 1_000;

/** Characters of all submitted values. Beyond them, a long value is truncated, because an open page reads its request again and again. */
export const MAX_SUBMITTED_LENGTH = 250_000;

/** Rows of a damaged file that are read at once. After an error the number is halved, down to the single row that fails. */
export const SALVAGED_ROWS_PER_READ = 256;

/** Changes that one shard reads to count the groups of the audit log. A group that goes on beyond them is reported as incomplete. */
export const MAX_GROUPED_CHANGES = 50_000;

/** Rows that are read at once for those groups. */
export const GROUPED_CHANGES_PER_READ = 1_000;

/** Process instances or user tasks in which one read model searches for words, and how many of them it reads at a time. */
export const MAX_SEARCHED_CASES = 100_000;
export const CASES_PER_READ = 2_000;

/** Process instances whose values take about as long to search as `MAX_QUICKLY_READ_ROWS` allows. */
export const MAX_QUICKLY_SEARCHED_CASES = 4 * CASES_PER_READ;

/** Characters that a match of `contains:` shows after its word, and half as many before it; and characters of its variable and fields. */
export const MATCH_CONTEXT_LENGTH = 40;
export const MAX_MATCH_PATH_LENGTH = 200;

/** One step of a change feed ends with the write that reaches one of these numbers. */
export const FEED_KEYS_PER_STEP = 20_000;
export const FEED_WRITES_PER_STEP = 1_000;
export const FEED_DELETIONS_PER_STEP = 1_000;

/** How long a change feed remembers a deletion of history: a year. */
export const FEED_DELETION_RETENTION_MS = 365 * 86_400_000;

/** Keys whose rows an export reads with one statement. Evaluations and the elements of a model can be large. */
export const EXPORTED_KEYS_PER_PAGE = 1_000;
export const EXPORTED_EVALUATIONS_PER_PAGE = 50;
export const EXPORTED_MODELS_PER_PAGE = 20;

/** An export reads no further page in a snapshot once it has this many characters. */
export const EXPORTED_CHARACTERS_PER_SNAPSHOT = 8_000_000;

/** An export has this many characters of an error message. A worker's failure is shorter, but the errors that it throws need not be. */
export const MAX_EXPORTED_MESSAGE_LENGTH = 32_768;

/** The distinct states of one version's instances that a read model lists. */
export const MAX_INSTANCE_STATES = 10_000;

/** Items in each list of an instance's next step. The result says if there are more. */
export const MAX_ITEMS_OF_STEP = 1_000;

/** A loop is fast if its last `rounds` took at most `withinMs`, and its current element has begun within `idleMs`. */
export const FAST_LOOP = {
  rounds: 200,
  withinMs: 100_000,
  idleMs: 10_000,
  /** These two bound the rows that one check reads. */
  maxCandidates: 1_000,
  maxElementsPerRound: 50,
} as const;

/** The active elements with which a canceled instance can start again. The content of a loop does not count. */
export const MAX_RESTARTED_ELEMENTS = 5_000;

/** The instances of activities that a restart reads to restore compensations. With more, the operator has to accept their loss. */
export const MAX_RESTARTED_STEPS = 10_000;
