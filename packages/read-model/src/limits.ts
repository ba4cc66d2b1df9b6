/** Every bound of the read model, in one place. */

/** How long a process instance stays in the history after its end, unless a setting says otherwise. */
export const DEFAULT_RETENTION_MS = 30 * 86_400_000;

/**
 * The default retention of audit entries. They are kept this long even if the history of their instance is deleted or expires
 * sooner.
 */
export const DEFAULT_AUDIT_RETENTION_MS = 30 * 86_400_000;

/**
 * The maximum length of the start instructions in the audit entry of a rejected start. An accepted start needs no limit, because
 * its instructions can name only elements of its model.
 */
export const MAX_REJECTED_INSTRUCTIONS_LENGTH = 512;

/** The minimum length of a masked string or number that is also hidden in other texts. Shorter values appear there by chance. */
export const MIN_MASKED_VALUE_LENGTH = 3;

/** A masked value of at most this length is hidden in other texts only where it is a whole word. */
export const MAX_MASKED_WORD_LENGTH = 5;

/**
 * A long masked value is recognized by this many leading characters, because error messages truncate the values that they quote.
 */
export const MASKED_PREFIX_LENGTH = 16;

/**
 * In a connector's error, a field whose name is masked may still be shown if it holds a plain error sentence. This is the maximum
 * length of such a sentence. Longer strings stay hidden.
 */
export const MAX_SHOWN_SENTENCE_LENGTH = 1000;

/**
 * An error text from a connector is shown only after checking that it contains no masked value of the instance. This is the
 * maximum number of such comparisons. If more would be needed, the texts stay hidden.
 */
export const MAX_COMPARED_SENTENCE_VALUES = 100_000;

/** A search pattern with more `?` wildcards than this never matches a text that contains a masked value. */
export const MAX_WILDCARDS_IN_MASKED_TEXT = 32;

/** The number of process instances whose variables one query keeps in memory for masking. */
export const MAX_KEPT_INSTANCE_MASKS = 100;

/**
 * The number of process instances whose masked values are read together. If their values exceed the next two limits, each
 * instance is read separately.
 */
export const INSTANCE_MASKS_PER_READ = 50;
export const MAX_PLAIN_VALUE_ROWS = 10_000;
export const PLAIN_VALUES_RESULT_SHARE = 1 / 4;

/** With up to this many masked values, a text is searched for each value separately. */
export const MAX_SEPARATELY_SEARCHED_VALUES = 16;

/**
 * Masking needs to know the constants in deployed models. These are the number of files whose constants a query thread caches,
 * and the maximum size of such a file.
 */
export const MAX_KEPT_MODEL_SOURCES = 64;
export const MAX_KEPT_MODEL_BYTES = 256 * 1024;

/**
 * A search for an exact text must not reveal a masked value, so it checks whether the text is masked in the rows that match. This
 * is the maximum number of rows that it checks. Each check reads all variables of a process instance.
 */
export const MAX_CHECKED_EXACT_MATCHES = 50;

/**
 * A change that no query has needed is written after `UNREAD_WRITE_DELAY_MS`. It is written after `MAX_WRITE_DELAY_MS` if an
 * export or the log of incidents needs it, or if `MAX_UNREAD_RECORDS` are waiting.
 */
export const UNREAD_WRITE_DELAY_MS = 5_000;
export const MAX_WRITE_DELAY_MS = 1_000;
export const MAX_UNREAD_RECORDS = 2_000;

/** The minimum number of milliseconds between two transactions that readers trigger. */
export const WRITE_PAUSE_MS = 50;

/**
 * On a quiet partition, a reader need not wait for that pause. Within `windowMs`, up to `count` transactions of at most `FEW_ROWS`
 * rows are followed by a pause of only `pauseMs`.
 */
export const QUICK_WRITES = { count: 20, windowMs: 1_000, pauseMs: 2 } as const;

/**
 * While a reader waits for a position, the read model writes early. It stops doing so after this many transactions, because the
 * position may lie beyond the end of the log, for example if a client has kept it from before a restore.
 */
export const MAX_WRITES_FOR_POSITION = 20;

/**
 * How long changes to the read model are collected before they are announced to readers, in ms. A query that starts after the
 * announcement sees these changes.
 */
export const ANNOUNCEMENT_PAUSE_MS = 50;

/**
 * While records keep arriving and no query waits, the read model delays its writes by up to this many times
 * `ANNOUNCEMENT_PAUSE_MS`. A short-lived instance is then written only once, after it has ended. There is no delay if at most
 * `FEW_ROWS` rows are unwritten.
 */
export const MAX_ANNOUNCEMENT_PAUSES = 10;
export const FEW_ROWS = 50;

/**
 * A partition counts as idle when its last record is older than this many times `ANNOUNCEMENT_PAUSE_MS`. Under load, records
 * arrive about once per such interval.
 */
export const IDLE_ANNOUNCEMENT_PAUSES = 3;

/** The milliseconds that a query waits for announced changes to be written. After that, it reads the file as it is. */
export const MAX_ANNOUNCED_WAIT_MS = 2_000;

/** The number of unwritten rows at which the projection writes immediately. */
export const MAX_UNWRITTEN_ROWS = 5_000;

/** When unwritten rows are counted, this many characters of their text count as one more row. */
export const CHARACTERS_PER_ROW = 1_000;

/**
 * The number of rows per table that stay in memory between two writes, for all partitions of a thread together. Each partition
 * may keep at least `MIN_CACHED_ROWS`.
 */
export const MAX_CACHED_ROWS = 4_000;
export const MIN_CACHED_ROWS = 300;

/** A variable with a longer value is evicted from memory after it is written, and is read again if it changes. */
export const MAX_CACHED_VALUE_LENGTH = 1_000;

/** The number of definitions whose elements stay in memory. */
export const MAX_CACHED_DEFINITIONS = 200;

/**
 * The number of definitions with joins whose flow graphs stay in memory. Other definitions are parsed again for a deadlock check.
 */
export const MAX_CACHED_FLOW_GRAPHS = 1_000;

/** The scan for deadlocks after an upgrade yields to the event loop after this many scopes. */
export const SCOPES_PER_DEADLOCK_SCAN = 2_000;

/**
 * The number of batch operations whose type and sender stay in memory for the audit log. It suffices for all operations of one
 * write.
 */
export const MAX_CACHED_BATCH_OPERATIONS = MAX_UNWRITTEN_ROWS;

/**
 * The number of audit entries for commands whose target was not found, per actor, partition and period. Further entries are only
 * counted.
 */
export const NOT_FOUND_ENTRIES_PER_ACTOR = 150;
export const NOT_FOUND_PERIOD_MS = 60_000;

/** The milliseconds that a writer waits for the write lock while another partition's writer holds it. */
export const LOCK_TIMEOUT_MS = 10_000;

/**
 * The size of V8's young generation in a query thread, in megabytes. It is enough for a few thousand rows. By default, V8 uses
 * many times as much before it collects garbage.
 */
export const YOUNG_GENERATION_MB = 8;

/**
 * The number of 4 KiB pages in the write-ahead log that triggers a checkpoint. Indexes change the same pages repeatedly, so
 * larger checkpoints write less in total.
 */
export const MAX_LOG_PAGES = 4_000;

/** The size of a connection's page cache, in KiB. */
export const PAGE_CACHE_KIB = 8_192;

/**
 * The oldest supported version of SQLite. Before 3.51.3, two writing connections can corrupt a
 * database (https://sqlite.org/wal.html#walresetbug). Since 3.53.0, SQLite does not mistake an index entry for corruption when
 * another version has merely rounded its number differently.
 */
export const MIN_SQLITE_VERSION = '3.53.0';

/**
 * A database file of up to this size gets SQLite's integrity check when it is opened or copied to another broker. Larger files
 * are only checked in the background (scrubbed).
 */
export const MAX_CHECKED_FILE_BYTES = 4 * 1024 * 1024;

/**
 * While an image (a consistent copy of the database file) is open, the size of the write-ahead log is checked at this interval.
 * `IMAGE_LOCK_TIMEOUT_MS` is how long the image waits for the write lock.
 */
export const IMAGE_CHECK_PERIOD_MS = 100;
export const IMAGE_LOCK_TIMEOUT_MS = 1_000;

/**
 * The maximum number of write-ahead log pages that are processed for an image while writers are blocked. An image is a consistent
 * copy of the database file, which is read while writing continues.
 */
export const MAX_LOCKED_PAGES = 2 * MAX_LOG_PAGES;

/**
 * Missing history is restored in steps of this many restored bytes or checked rows. The thread does other work between the steps.
 */
export const RESTORING_STEP = { bytes: 2 * 1024 * 1024, rows: 2_000 } as const;

/**
 * The free disk space that each step of restoring missing history needs, for the write-ahead log and for the growth of the
 * database file.
 */
export const RESTORING_STEP_SPACE_BYTES = 32 * 1024 * 1024;

/** The number of rows, and of index entries, that the background check for damage (the scrub) reads in one transaction. */
export const SCRUBBED_ROWS_PER_STEP = 500;
export const SCRUBBED_ENTRIES_PER_STEP = 4_000;

/**
 * The number of consecutive keys that share one checksum in the scrub, which is the background check of the database file. If one
 * of these keys is written during a scrub, all their rows are checked individually. Changing this number invalidates stored scrub
 * positions.
 */
export const KEYS_PER_SCRUB_BUCKET = 8_192;

/** The number of statements that a thread keeps prepared. Each takes a few tens of kilobytes. */
export const MAX_KEPT_STATEMENTS = 200;

/** The number of compiled search conditions on business values, such as an order number, that a database connection caches. */
export const MAX_KEPT_VALUE_MATCHES = 100;

/**
 * To decide whether an overwritten large value must be kept, the read model checks whether a user task ended while the variable
 * had that value. With more user tasks than this in an instance, the value is kept without a check.
 */
export const MAX_CHECKED_TASKS = 1_000;

/**
 * The number of characters of a value that are stored in the variable's row, and that a search shows by default. A longer value
 * is stored in a separate table.
 */
export const MAX_INLINE_VALUE_LENGTH = 8_191;

/** The number of leading characters of a variable's value that are indexed. */
export const INDEXED_VALUE_LENGTH = 64;

/** The most variables in one row of `variableDocuments`. The entries of stored pages rely on this number. */
export const MEMBERS_PER_DOCUMENT = 32;

/** A longer value gets a row of its own, because reading any member of a document reads them all. */
export const MAX_MEMBER_LENGTH = 1_000;

/**
 * A partition indexes the values of its documents when it has this many unindexed members. A search scans those, and reads at
 * least one page of each block.
 */
export const MEMBERS_PER_DOCUMENT_BLOCK = 32_000;

/** A page of the index of members ends after this many characters, so that it usually fits into one page of SQLite. */
export const MAX_VALUE_PAGE_LENGTH = 3_600;

/** Searching this many characters in the pages of the index of members takes about as long as reading a row. */
export const SKIPPED_CHARACTERS_PER_ROW = 1_000;

/** The most ranges of values with which SQL compares each page. More ranges are replaced by one that covers them all. */
export const MAX_COMPARED_RANGES = 32;

/** A search for variables by name alone uses the index of members only if the name has at most this many pages. */
export const MAX_PAGES_OF_RARE_NAME = 100;

/**
 * The indexes of variable values are divided into blocks, so that the pages being written fit into the cache. This is the minimum
 * number of variables in a block.
 */
export const VARIABLES_PER_ROW_BLOCK = 130_000;

/**
 * The index of variable values starts a new block only if the read model keeps lagging behind the log. A variable counts as late
 * if it is written with a lag of at least `ROW_BLOCK_LAG_RECORDS` records. A new block starts when the late variables outnumber the
 * others by this many.
 */
export const LATE_VARIABLES_PER_ROW_BLOCK = 20_000;
export const ROW_BLOCK_LAG_RECORDS = 1_000;

/**
 * A database file from an older release gets its variable index split into blocks when it is opened, if it has at most this many
 * variables. That takes less than a second.
 */
export const MAX_REINDEXED_VARIABLES = 200_000;

/**
 * The maximum number of rows that a search counts on the spot if no stored counter has its total. A larger total is counted in
 * the background, and returned when the client repeats the query.
 */
export const MAX_COUNTED_ROWS = 10_000;

/**
 * The number of search totals that are cached after being counted in the background. The next two constants limit the number and
 * size of the searches that wait for such a count.
 */
export const MAX_KNOWN_TOTALS = 1_000;
export const MAX_WAITING_COUNTS = 100;
export const MAX_WAITING_COUNT_BYTES = 8 * 1024 * 1024;

/**
 * How long a search total that was counted in the background is cached, in ms. If counting was slow, the total is cached longer:
 * for `RESTS_PER_COUNT` times the duration of the count.
 */
export const TOTAL_LIFETIME_MS = 5_000;
export const RESTS_PER_COUNT = 10;

/**
 * The maximum length of a list whose values become separate SQL parameters. SQLite allows 32,766 in all, so a longer list is
 * passed as one parameter.
 */
export const MAX_LISTED_VALUES = 1_000;

/**
 * The maximum number of conditions that are chained without brackets. SQLite nests each one a level deeper, and allows 1,000
 * levels.
 */
export const MAX_CHAINED_CONDITIONS = 100;

/** The number of an instance's tags that are indexed by value. The engine allows no more. */
export const INDEXED_TAGS = 10;

/** The maximum number of rows in one page of results. */
export const MAX_PAGE_SIZE = 10_000;

/**
 * A search that sorts by a field of another table, and has at least this many rows, is run in groups. It goes through the other
 * table's rows in sort order, and reads the matches that refer to each.
 */
export const MIN_GROUPED_ROWS = 1_000;

/** The timeout of a query, including its wait for a thread. It is below the timeout of a request to another broker. */
export const QUERY_TIMEOUT_MS = 30_000;

/** The timeout for a total that is counted in the background. */
export const COUNT_TIMEOUT_MS = 300_000;

/**
 * How long a query may run while other queries wait: `QUICK_TIME_SLICE_MS` on the first query thread, and `LONG_TIME_SLICE_MS` on
 * the second. A query that takes longer is interrupted and restarted on the next thread.
 */
export const QUICK_TIME_SLICE_MS = 100;
export const LONG_TIME_SLICE_MS = 2_000;

/**
 * How long the second query thread and the scan thread stay alive after their last query. Starting a thread takes longer than
 * most queries, and web pages repeat their queries.
 */
export const LONG_THREAD_KEEP_ALIVE_MS = 30_000;

/** The maximum number of sets of query threads that the replicas of one broker share. Each set needs a spare core. */
export const MAX_QUERY_THREAD_SETS = 4;

/** How often a busy query thread is checked for a query that overruns its time slice or its deadline. */
export const THREAD_CHECK_INTERVAL_MS = 250;

/**
 * The shares of the heap that may be used by the queries that wait at one read model, by one result, and by all results that are
 * being assembled.
 */
export const WAITING_QUERIES_HEAP_SHARE = 1 / 8;
export const RESULT_HEAP_SHARE = 1 / 8;
export const HELD_RESULTS_HEAP_SHARE = 1 / 4;

/**
 * To mask a page of results, the masked values of its process instances are fetched. This is the fraction of the result size
 * limit that they may take. If an instance's values do not fit, all its texts are hidden.
 */
export const MASKS_RESULT_SHARE = 1 / 2;

/** The maximum size of a result in bytes, however large the heap is. V8 limits a string to 512 MB. */
export const MAX_RESULT_BYTES = 400 * 1024 * 1024;

/** The number of rows of a page that are read between two checks of its size. */
export const ROWS_PER_SIZE_CHECK = 500;

/**
 * The maximum length of an SQL statement on the thread for quick queries. The next constant is the maximum on any thread. The
 * limits exist because SQLite cannot be interrupted while it prepares a statement.
 */
export const MAX_QUICK_STATEMENT_LENGTH = 100_000;
export const MAX_STATEMENT_LENGTH = 4_000_000;

/**
 * A query thread reopens its connection after this many characters of statements and long parameters, to free the cached
 * statements.
 */
export const MAX_CONNECTION_INPUT_LENGTH = 4_000_000;
export const MIN_COUNTED_PARAMETER_LENGTH = 10_000;

/**
 * SQLite cannot be interrupted while it matches a pattern against a value. So the match is left to SQLite only if the pattern's
 * length times the value's length is at most this number.
 */
export const MAX_GLOB_STEPS = 200_000;

/** The number of characters of a value that SQLite looks for in a JSON text, to rule the text out without parsing it. */
export const MAX_PREFILTER_LENGTH = 64;

/** The maximum number of steps of a filter that is applied outside of the query threads. Comparing one character is one step. */
export const MAX_IN_MEMORY_STEPS = 20_000_000;
export const STEPS_PER_COMPARISON = 5;
export const STEPS_PER_PATTERN_CHARACTER = 50;

/**
 * The number of rows that a query may read while other queries are waiting. Reading this many takes about a tenth of a second.
 */
export const MAX_QUICKLY_READ_ROWS = 100_000;

/**
 * A search can start from the table that it lists, or from related rows such as variables. It reads up to this many rows to find
 * out which of the two plans is faster.
 */
export const MAX_TRIED_ROWS = 5_000;

/**
 * If a filter matches at most this many variables or other related rows, the search starts from these rows right away. It does
 * not first count the rows that match the rest of the filter.
 */
export const FEW_LOOKED_UP_ROWS = 128;

/**
 * If a selective condition, such as a time range, leaves at most this many rows, the search checks the rest of the filter on each
 * of those rows instead of looking it up in the whole history.
 */
export const MAX_FEW_CANDIDATES = 20_000;

/** Scanning this many entries of the value index costs less than reading the variables of one candidate row. */
export const ENTRIES_PER_CANDIDATE = 4;

/** Scanning this many index entries takes as long as reading one row. */
export const ENTRIES_PER_ROW = 8;

/** Looking up a variable costs as much as reading this many adjacent rows, because the variable is on a separate page. */
export const ROWS_PER_LOOK_UP = 3;

/**
 * The number of rows that a search may read to count its total, if its page is already full and the caller only displays the
 * total.
 */
export const MAX_ROWS_FOR_OPTIONAL_TOTAL = 60_000;

/**
 * A search's total is optional if the caller only displays it. Without a filter that narrows the search, counting such a total
 * stops at this number, because each counted match may cost a disk read.
 */
export const MAX_OPTIONAL_TOTAL = 1_000;

/** A query that has read this many rows counts as a scan of the history, whatever its filter is. */
export const MAX_ROWS_WITHOUT_SCAN = 2_000_000;

/**
 * If a filter names a variable that very many instances have, the search first scans this many rows for matches. Only then does
 * it switch to the index of variables.
 */
export const FEW_TRIED_ROWS = 500;

/**
 * A count with a filter on a very common variable first reads the matches of that variable. After this many rows, it also tries a
 * plan that starts from the filter's other conditions.
 */
export const MAX_ROWS_COUNTED_BY_VARIABLE = 30_000;

/**
 * The maximum number of process instances that a search examines for one page of results, if its filter names a variable that
 * very many instances have.
 */
export const MAX_LISTED_OWNERS = 20_000;

/**
 * If a filter names a very common variable, the search takes a sample of the matching variables to choose which instances to
 * examine. It samples this many variables for each instance that it needs.
 */
export const SAMPLES_PER_OWNER = 20;

/**
 * When a message has not correlated, subscriptions with a similar correlation key are checked for a likely mistake, and vice
 * versa. This is how many of the newest candidates are checked.
 */
export const MAX_NEAR_MISS_CANDIDATES = 20;

/** The maximum number of message start events that a message is compared with. */
export const MAX_COMPARED_START_EVENTS = 1_000;

/**
 * The maximum number of almost matching subscriptions that are listed for an uncorrelated message, or of almost matching messages
 * for a subscription.
 */
export const MAX_NEAR_MISSES = 3;

/** The maximum number of keys that a change notification lists. With more keys, it is marked as incomplete. */
export const MAX_NAMED_CHANGES = 100;

/** The number of incidents that one change notification lists individually. The others are only counted. */
export const MAX_NAMED_INCIDENTS = 10;

/** The maximum length of an error message in the log of the server. */
export const MAX_LOGGED_MESSAGE_LENGTH = 300;

/** Milliseconds until a write that has failed is tried again. */
export const RETRY_PAUSE_MS = 1_000;

/**
 * The number of instances, and of their rows, that one cleanup step removes. Both limits are raised by the number of rows written
 * since the previous step, so that the cleanup keeps up.
 */
export const INSTANCES_PER_CLEANUP = 2_000;
export const ROWS_PER_REMOVAL = 20_000;

/** If a removal takes longer than this, later steps remove fewer rows, down to `MIN_REMOVAL_SHARE` of the usual number. */
export const MAX_REMOVAL_MS = 400;
export const MIN_REMOVAL_SHARE = 0.1;

/** When the size of a removal is estimated in rows, this many bytes of text count as one more row. */
export const BYTES_PER_REMOVED_ROW = 1_000;

/**
 * While records are arriving, the cleanup pauses this long after each step, in ms, so that the records can be written in between.
 */
export const BUSY_CLEANUP_PAUSE_MS = 200;

/**
 * While records are arriving, a step removes this fraction of the usual number of rows, plus twice the rows that were written
 * since the previous step. With the pause above, the fraction takes about a tenth of a core.
 */
export const BUSY_REMOVAL_SHARE = 0.05;

/** The number of rows that belong to no instance and that one cleanup step removes from a table. */
export const ROWS_PER_CLEANUP = 5_000;

/**
 * The number of rows that one cleanup step checks in a table that has no index for finding expired rows. Each row may cost a disk
 * read.
 */
export const CHECKED_ROWS_PER_CLEANUP = 100;

/** The minimum and maximum interval of the cleanup. Within them, the interval is half of the shortest retention time. */
export const MIN_CLEANUP_PERIOD_MS = 1_000;
export const MAX_CLEANUP_PERIOD_MS = 60_000;

/**
 * Free pages of 4 KiB are returned to the file system when they exceed both this number and `MAX_FREE_PAGE_SHARE` of the file.
 */
export const MIN_RELEASED_PAGES = 64;
export const MAX_FREE_PAGE_SHARE = 0.1;

/**
 * The maximum number of free pages (256 MiB) that an idle database file keeps. Further pages are returned to the file system,
 * because a broker that has stopped for lack of disk space would never reuse them.
 */
export const MAX_FREE_PAGES = 65_536;

/**
 * Under load, the database file keeps some free pages for reuse. It keeps one page per this many records that arrive during one
 * cleanup period. The rate of records is measured over at least `LOAD_WINDOW_MS`.
 */
export const RECORDS_PER_KEPT_PAGE = 16;
export const LOAD_WINDOW_MS = 5_000;

/** The maximum period of the sweep, which removes unused names and deleted resources. A shorter retention shortens the period. */
export const MAX_SWEEP_PERIOD_MS = 3_600_000;

/** The time for which one step of a sweep may run, in ms. A sweep is a background pass that removes unused rows. */
export const SWEEP_STEP_MS = 10;

/** The number of rows that a migration in the background reads in one transaction. */
export const ROWS_PER_MIGRATION_STEP = 2_000;

/** The number of names or deleted resources that a sweep removes in one transaction. */
export const ROWS_PER_SWEEP = 200;

/** How many times per retention period the expired history of a still running instance is deleted. */
export const TRIMS_PER_RETENTION = 8;

/**
 * The old history of a running instance is deleted in batches. This is the number of characters of old variable values that one
 * batch holds in memory.
 */
export const CHARACTERS_PER_TRIM = 4 * 1024 * 1024;

/** The number of free pages that one cleanup step returns to the file system. */
export const PAGES_PER_CLEANUP = 500;

/**
 * Erasing deleted data from the file holds the write lock for this many pages at a time. `ERASURE_LOCK_TIMEOUT_MS` is how long it
 * waits for readers and writers (ADR 278).
 */
export const ERASED_PAGES_PER_STEP = 500;
export const ERASURE_LOCK_TIMEOUT_MS = 50;

/** Milliseconds for which the hourly counts of incidents and of usage are kept: 90 days, and two years. */
export const INCIDENT_COUNTS_RETENTION_MS = 90 * 86_400_000;
export const USAGE_RETENTION_MS = 730 * 86_400_000;

/** The maximum number of elements, variables or log positions in the view of an instance's state at an earlier time. */
export const MAX_POINT_IN_TIME_ENTRIES = 5_000;

/** The maximum number of callers that are followed up a call hierarchy. */
export const MAX_CALL_DEPTH = 10_000;

/** The number of characters that are kept of each failure message of a job. The last message is kept in full. */
export const MAX_FAILURE_MESSAGE_LENGTH = 500;

/** The number of past hours for which finished instances are counted. */
export const FINISHED_HOURS = 24;

/**
 * Paths and heat maps read only a sample if there are more instances than this, or more element instances or flows than
 * `MAX_SAMPLED_ROWS`.
 */
export const MAX_SAMPLED_INSTANCES = 500;
export const MAX_SAMPLED_ROWS = 15_000;

/**
 * The number of entries in the list of slowest instances. The next two constants are the number of elements that each entry
 * names, and the number of element instances that are read to find those.
 */
export const SLOWEST_INSTANCES = 10;
export const SLOWEST_ELEMENTS = 3;
export const MAX_ELEMENTS_OF_SLOW_INSTANCE = 2_000;

/**
 * The number of entries in the list of the busiest process instances. The list is computed from the element instances of the last
 * `BUSY_PERIOD_MS`, of which each partition reads at most `BUSY_ELEMENTS_PER_PARTITION`.
 */
export const BUSIEST_INSTANCES = 10;
export const BUSY_ELEMENTS_PER_PARTITION = 5_000;
export const BUSY_PERIOD_MS = 5 * 60_000;

/** The number of rows that the selection of a batch operation reads at a time. */
export const SELECTED_ITEMS_PER_PAGE = 1_000;

/**
 * The maximum number of process instances that one erasure may select, including called instances. A single root instance with
 * its called instances may exceed it.
 */
export const MAX_ERASED_INSTANCES = 100_000;

/** How long the deletion of a removed instance's documents is tried, for example while their store is down. */
export const RELEASED_REFERENCE_RETENTION_MS = 7 * 86_400_000;

/**
 * When an instance is removed, its references to documents are kept until a sweep has deleted those documents. The server must
 * have run this long before such a reference may expire, so that several sweeps have had the chance.
 */
export const RELEASED_REFERENCE_GRACE_MS = { wallClock: 30 * 60_000, controlledClock: 10_000 } as const;

/**
 * The timeout for waiting until the read model has caught up with the log. It applies before a resource's history is selected for
 * deletion, and while waiting for a new or changed batch operation to appear.
 */
export const SELECTION_WAIT_MS = 10_000;

/**
 * The number of process versions whose deadline a query thread caches, so that it need not parse their models for each problem
 * report.
 */
export const MAX_CACHED_DEADLINES = 100_000;

/**
 * How the problem report samples retried jobs. For each element, it takes the `atEachEnd` oldest and the `atEachEnd` newest
 * retried jobs. For each of them, it searches up to `followingJobs` later jobs for its successor.
 */
export const RETRIED_JOB_SAMPLE = { atEachEnd: 20, followingJobs: 100 } as const;

/**
 * The number of recently completed jobs of a job type from which the problem report judges how fast they complete and whether
 * they time out.
 */
export const COMPLETED_JOB_SAMPLE = 200;

/**
 * The number of recently finished jobs of a job type that are searched when the problem report checks whether a worker is hung.
 */
export const FINISHED_JOB_SAMPLE = 20_000;

/** The number of recent job timeouts that the problem report reads to find out which job types to examine. */
export const JOB_TIMEOUT_SAMPLE = 1_000;

/** Pause between two checks whether every partition shows a new or changed batch operation, in ms. */
export const BATCH_OPERATION_POLL_MS = 20;

/**
 * If a candidate user or group has at most this many open tasks, they are looked up by candidate and then sorted. With more
 * tasks, it is faster to scan all tasks in the requested sort order.
 */
export const MAX_LOOKED_UP_TASKS = 15_000;

/**
 * The total length of the output collections that stay in memory between transactions. Other collections are read again when they
 * change.
 */
export const MAX_CACHED_LISTS_LENGTH = 8 * 1024 * 1024;

/**
 * The maximum number of current steps that are listed for a request (a process instance that a person has started). The result
 * indicates if there are more.
 */
export const MAX_STEPS_OF_REQUEST = 20;

/**
 * The number of active element instances that are read to find the current steps of a request (a process instance that a person
 * has started).
 */
export const MAX_ELEMENTS_OF_REQUEST = 1_000;

/**
 * The maximum number of past steps in the timeline of a request (a process instance that a person has started). The latest steps
 * are listed.
 */
export const MAX_PAST_STEPS_OF_REQUEST = 200;

/** The maximum number of an instance's events that one page lists. */
export const MAX_EVENTS_PER_PAGE = 500;

/** The maximum number of called instances whose events are listed with the events of their caller. */
export const MAX_CALLS_WITH_EVENTS = 1_000;

/**
 * The maximum number of enclosing multi-instance items and call activities that an entry in an instance's event list shows. The
 * innermost ones are shown.
 */
export const MAX_SCOPES_OF_EVENT = 5;

/** The maximum number of activated elements that a modification's entry in an instance's event list names. */
export const MAX_TARGETS_OF_EVENT = 100;

/**
 * The maximum number of messages that an instance's event list shows as missed by the instance. The search for them reads only
 * the newest `MAX_MESSAGES_OF_ADDRESS` messages of each name and correlation key, and the instance's newest
 * `MAX_SUBSCRIPTIONS_WITH_EVENTS` subscriptions.
 */
export const MAX_MISSED_MESSAGES = 100;
export const MAX_MESSAGES_OF_ADDRESS = 100;
export const MAX_SUBSCRIPTIONS_WITH_EVENTS = 200;

/**
 * An instance's outcome is the end event that it reached. To keep listing instances cheap, only this many of a scope's last
 * element instances are searched for that event.
 */
export const MAX_ELEMENTS_AFTER_OUTCOME = 1_000;

/**
 * The maximum number of an instance's call activities for which the wait state of the called instance is shown. It also limits
 * the depth of calls that are followed.
 */
export const MAX_EXPLAINED_CALLS = 20;

/** The maximum number of variables that one entry in an instance's event list shows. Further variables are only counted. */
export const MAX_VARIABLES_OF_EVENT = 50;

/** If more than this many parts of a list variable have changed, the instance's event list shows the whole list as changed. */
export const MAX_CHANGED_PARTS_OF_LIST = 10;

/**
 * The total length of the variable values on one page of an instance's event list. Once it is reached, further variables are only
 * counted.
 */
export const MAX_EVENT_VALUES_LENGTH = 500_000;

/** The maximum number of submitted variables that are shown for a request (a process instance that a person has started). */
export const MAX_SUBMITTED_VARIABLES = 1_000;

/**
 * The total length of the submitted values that are shown for a process instance that a person has started. Beyond it, long
 * values are truncated, because the web page fetches them repeatedly.
 */
export const MAX_SUBMITTED_LENGTH = 250_000;

/** The number of rows of a damaged file that are read at once. After an error it is halved, down to the single row that fails. */
export const SALVAGED_ROWS_PER_READ = 256;

/**
 * The maximum number of audit entries that one shard reads when it groups equal changes and counts them. A group with further
 * entries is reported as incomplete.
 */
export const MAX_GROUPED_CHANGES = 50_000;

/** The number of rows that are read at once to count the groups of the audit log. */
export const GROUPED_CHANGES_PER_READ = 1_000;

/**
 * The maximum number of process instances or user tasks that one read model examines in a text search. `CASES_PER_READ` is the
 * number that it reads at a time.
 */
export const MAX_SEARCHED_CASES = 100_000;
export const CASES_PER_READ = 2_000;

/**
 * The maximum number of process instances for which a search in their values counts as quick. It takes about as long as reading
 * `MAX_QUICKLY_READ_ROWS` rows.
 */
export const MAX_QUICKLY_SEARCHED_CASES = 4 * CASES_PER_READ;

/**
 * The number of characters that a `contains:` search shows after the matched word. It shows half as many before the word.
 * `MAX_MATCH_PATH_LENGTH` limits the displayed path of the matching value.
 */
export const MATCH_CONTEXT_LENGTH = 40;
export const MAX_MATCH_PATH_LENGTH = 200;

/**
 * The change feed reads whole transactions, and ends a step once it has collected this many changed keys. The next two constants
 * limit the number of transactions and deletions in a step.
 */
export const FEED_KEYS_PER_STEP = 20_000;
export const FEED_WRITES_PER_STEP = 1_000;
export const FEED_DELETIONS_PER_STEP = 1_000;

/** How long a change feed remembers a deletion of history: a year. */
export const FEED_DELETION_RETENTION_MS = 365 * 86_400_000;

/**
 * The number of keys whose rows an export reads with one statement. It is lower for evaluations and models, which can be large.
 */
export const EXPORTED_KEYS_PER_PAGE = 1_000;
export const EXPORTED_EVALUATIONS_PER_PAGE = 50;
export const EXPORTED_MODELS_PER_PAGE = 20;

/** An export ends its read transaction, instead of reading another page, once it has read this many characters. */
export const EXPORTED_CHARACTERS_PER_SNAPSHOT = 8_000_000;

/**
 * The maximum length of an exported error message. The message of a failed job is always shorter, but that of a thrown BPMN error
 * may be longer.
 */
export const MAX_EXPORTED_MESSAGE_LENGTH = 32_768;

/**
 * A query can group the running instances of one process version by their current state. It fails if there are more groups than
 * this.
 */
export const MAX_INSTANCE_STATES = 10_000;

/**
 * The maximum length of each list, such as user tasks or incidents, in the response to a wait for an instance's next step. The
 * response indicates if there are more.
 */
export const MAX_ITEMS_OF_STEP = 1_000;

/**
 * The thresholds for detecting a process instance that loops too fast. Its last `rounds` iterations must have taken at most
 * `withinMs`, and its current element must have started within the last `idleMs`.
 */
export const FAST_LOOP = {
  rounds: 200,
  withinMs: 100_000,
  idleMs: 10_000,
  /** `maxCandidates` and `maxElementsPerRound` limit how many rows one check for fast loops reads. */
  maxCandidates: 1_000,
  maxElementsPerRound: 50,
} as const;

/** The maximum number of active elements with which a canceled instance can be restarted. Elements inside a loop do not count. */
export const MAX_RESTARTED_ELEMENTS = 5_000;

/**
 * The maximum number of activity instances that a restart reads to restore compensations. With more, the operator has to accept
 * that the compensations are lost.
 */
export const MAX_RESTARTED_STEPS = 10_000;
