/** Every limit of the import, in one place. */

/** Longest line of a bundle, in bytes. A line has a whole call hierarchy, and an instance with 20,000 items takes about 40 MB. */
export const MAX_BUNDLE_LINE_BYTES = 480 * 1024 * 1024;

/** Largest manifest of a bundle, in bytes. */
export const MAX_MANIFEST_BYTES = 16 * 1024 * 1024;

/** Largest resource or document in a bundle, in bytes. It is held in memory while it is sent. */
export const MAX_BUNDLE_FILE_BYTES = 1024 * 1024 * 1024;

/** The number of characters that are buffered before they are written to a bundle's file. */
export const BUNDLE_WRITE_LENGTH = 256 * 1024;

/** The first and the longest pause before a request is repeated, in ms. */
export const FIRST_RETRY_PAUSE_MS = 50;
export const MAX_RETRY_PAUSE_MS = 2_000;

/** How long one request is repeated while the server is busy, fails over or restarts, in ms. */
export const MAX_RETRY_MS = 120_000;

/** The maximum concurrent requests for identity data and documents. A server hashes only a few passwords at a time. */
export const SHARED_DATA_REQUESTS_IN_FLIGHT = 4;

/** The number of items that the import requests per page of a search. */
export const SEARCH_PAGE_ITEMS = 1_000;

/** The maximum concurrent requests with instances. More requests would only queue in the server. */
export const INSTANCE_REQUESTS_IN_FLIGHT = 4;

/**
 * The maximum hierarchies or messages in one request. It is below the server's limit, so that even a busy server responds in
 * time.
 */
export const ITEMS_PER_REQUEST = 250;

/** The maximum distinct reasons that a report keeps for one kind of finding in one process. All affected keys are kept. */
export const MAX_REASONS_PER_FINDING = 3;

/**
 * The completeness check caches its findings for each combination of active elements. This is the maximum number of cached
 * combinations. Any further combination is examined again for each instance.
 */
export const MAX_CHECKED_PLACES = 10_000;

/** The maximum number of times that a search is read from its first page while its items and its reported total disagree. */
export const MAX_SEARCH_READINGS = 3;

/** The maximum number of differences that `verify` lists. It still counts all of them. */
export const MAX_KEPT_DIFFERENCES = 1_000;

/** How often the server is polled until all partitions have begun to run the imported instances, in ms. */
export const RELEASE_POLL_MS = 200;

/** The number of hierarchy entries that `verify` collects before it compares them with the server. */
export const MAX_VERIFIED_ENTRIES = 10_000;

/** The maximum length of one record in a file, or of one log entry printed by zdb. Zeebe limits records to 4 MB by default. */
export const MAX_RECORD_TEXT_LENGTH = 256 * 1024 ** 2;

/** The maximum characters that are sorted in memory. Larger inputs go through a temporary file. */
export const MAX_SORTED_IN_MEMORY = 32 * 1024 ** 2;

/** The maximum number of sorted runs that are merged at once, each with one block in memory. More runs need another pass. */
export const MAX_MERGED_RUNS = 128;

/** The number of records that are requested from a search server at once. */
export const SEARCH_PAGE_SIZE = 1_000;

/** A page with a larger response is requested again with half as many records. */
export const MAX_SEARCH_RESPONSE_BYTES = 64 * 1024 ** 2;

/** How long a search server may stay silent during a request. */
export const SEARCH_TIMEOUT_MS = 120_000;

/** Attempts of one request to a search server. The pauses between them add up to about two minutes. */
export const MAX_SEARCH_ATTEMPTS = 9;

/** The maximum number of days or names that one finding lists. */
export const MAX_LISTED_IN_FINDING = 12;

/**
 * The maximum total length of the records of one call hierarchy, in characters. The shadow run and the history import hold them
 * in memory.
 */
export const MAX_HIERARCHY_LENGTH = 512 * 1024 ** 2;

/** The maximum number of attempts of a request that the source rejects because of its rate limit. */
export const MAX_RATE_LIMITED_ATTEMPTS = 10;
/** The longest pause between two attempts of a rate-limited request, in ms. */
export const MAX_RATE_LIMIT_PAUSE_MS = 30_000;

/** The maximum number of keys in the filter of one search. Some databases accept no more than 1,000 values in a list. */
export const KEYS_PER_SEARCH = 500;

/**
 * The searches of the source system may not show the newest keys that a partition has generated. The import assumes that no key
 * exceeds the highest visible key by more than this.
 */
export const UNSEEN_KEY_COUNT = 2 ** 36;
/** The maximum number of history entries in one request, and their maximum total length. A larger entry is sent alone. */
export const HISTORY_REQUEST_ENTRIES = 500;
export const HISTORY_REQUEST_LENGTH = 512 * 1024;

/** The default rate of the history import, in entries per second. It is limited because the server runs instances meanwhile. */
export const DEFAULT_HISTORY_RATE = 2_000;
