/** All limits of the API, both on the size of requests and on the content of responses. */

/** Characters of a string in a request, such as a name or an ID, unless its field has another maximum. */
export const MAX_TEXT_LENGTH = 65_536;

/**
 * The maximum characters of content, such as a stack trace or a file. The maximum message size is a stricter limit unless it was
 * raised.
 */
export const MAX_CONTENT_LENGTH = 64 * 1024 * 1024;

/** Characters of a `$like` pattern. The longest error message of a job fits, with escapes. */
export const MAX_PATTERN_LENGTH = 16_384;

/** Characters of the words that a person types into a search box. */
export const MAX_SEARCH_TEXT_LENGTH = 1_000;

/** The maximum length of a path such as `customer.city`. Each dot may end the name of a variable, and so costs a lookup. */
export const MAX_VARIABLE_PATH_LENGTH = 1_000;
export const MAX_VARIABLE_PATH_DOTS = 32;

/** Items of a list in a request, unless its field has another maximum. A deployment has at most as many elements. */
export const MAX_LIST_ITEMS = 20_000;

/**
 * The maximum items in all lists and maps of one request together, because the limits of nested lists multiply. A single `$in`
 * may use the whole amount.
 */
export const MAX_REQUEST_ITEMS = 100_000;

/** Validation errors after which the remaining items of a request's lists are not read. */
export const MAX_VALIDATION_ERRORS = 100;

/** Characters that a `$like` pattern compares between two reports of its work. */
export const PATTERN_STEPS_PER_REPORT = 65_536;

/** The maximum number of items on one page. */
export const MAX_PAGE_ITEMS = 10_000;

/** Alternatives in `$or`, and conditions on variables, of one filter. */
export const MAX_FILTER_CONDITIONS = 2_000;

/** Comparisons of one filter at all depths. The time that SQLite takes to prepare them grows faster than their number. */
export const MAX_FILTER_COMPARISONS = 10_000;

/** The page size of a request that sets no limit. */
export const DEFAULT_PAGE_ITEMS = 100;

/** Unknown or unsupported properties that the response to one request lists. */
export const MAX_REPORTED_PROPERTIES = 10;

/** The number of tasks that an inbox request returns if it sets no limit. */
export const DEFAULT_INBOX_ITEMS = 50;

/** The page size of a search for a person's own requests if it sets no limit. */
export const DEFAULT_REQUESTS = 50;

/** Process instances that a search for requests may name. */
export const MAX_REQUEST_KEYS = 1_000;

/**
 * The default number of messages and subscriptions in one overview. The number is limited because each is compared with its
 * candidates.
 */
export const DEFAULT_LISTED_MESSAGES = 50;
export const MAX_LISTED_MESSAGES = 500;

/** Usernames, and IDs of groups, in one request for their names. */
export const MAX_DIRECTORY_IDS = 200;

/** Tasks for which one request finds the recipients. */
export const MAX_REASSIGNED_TASKS = 1_000;

/** Characters of `taskContextDisplayName` that name a case. */
export const MAX_CASE_NAME_LENGTH = 300;

/**
 * The maximum number of process IDs of the same length that are compared with an ID without results. With more IDs, a spelling
 * hint may be missed.
 */
export const MAX_COMPARED_PROCESS_IDS = 1_000;

/** The maximum length of a value such as `orderId` that is used as the name of a case. */
export const MAX_IDENTIFIER_LENGTH = 60;

/** Characters of an error message, without its stack frames, that tell causes apart. */
export const MAX_CAUSE_LENGTH = 1_000;

/** Characters of an error message that lists and tables show. */
export const MAX_SUMMARY_LENGTH = 400;

/**
 * Bytes of entries, as JSON, that a client should put into one request of an import, and so into one part of a hierarchy. A
 * larger entry travels alone.
 */
export const IMPORT_REQUEST_BYTES = 1024 * 1024;

/** Resources, parts of hierarchies or messages in one request of an import, and root keys in one request for the state. */
export const MAX_IMPORT_ITEMS = 1_000;

/** Variables that a list of process instances may show as columns. */
export const MAX_VARIABLE_COLUMNS = 20;

/** Variables that one export of the history may name. */
export const MAX_EXPORTED_VARIABLES = 1_000;

/** The variables and fields by which one request groups instances. */
export const MAX_STATE_PATHS = 5_000;

/** How long a wait for the next step of an instance lasts unless its request says otherwise, in ms. */
export const DEFAULT_STEP_WAIT_MS = 10_000;

/** The maximum number of elements, and of variables, that a wait for the next step may name. */
export const MAX_NAMES_OF_STEP_WAIT = 100;

/** The names in `refresh` of a correction. */
export const MAX_REFRESHED_COPIES = 200;

/** The time zones whose rules stay loaded for comparing dates. There are about 600 names. */
export const MAX_KEPT_TIME_ZONES = 1_000;
