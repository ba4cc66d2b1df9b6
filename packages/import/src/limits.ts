/** Every limit of the import, in one place. */

/** Longest line of a bundle, in bytes. A line has a whole call hierarchy, and an instance with 20,000 items takes about 40 MB. */
export const MAX_BUNDLE_LINE_BYTES = 480 * 1024 * 1024;

/** Largest manifest of a bundle, in bytes. */
export const MAX_MANIFEST_BYTES = 16 * 1024 * 1024;

/** Largest resource or document in a bundle, in bytes. It is held in memory while it is sent. */
export const MAX_BUNDLE_FILE_BYTES = 1024 * 1024 * 1024;

/** Characters of lines that are collected before they are written to a file of a bundle. */
export const BUNDLE_WRITE_LENGTH = 256 * 1024;

/** The first and the longest pause before a request is repeated, in ms. */
export const FIRST_RETRY_PAUSE_MS = 50;
export const MAX_RETRY_PAUSE_MS = 2_000;

/** How long one request is repeated while the server is busy, fails over or restarts, in ms. */
export const MAX_RETRY_MS = 120_000;

/** Requests for identity data and documents that are on their way. A server hashes only a few passwords at a time. */
export const SHARED_DATA_REQUESTS_IN_FLIGHT = 4;

/** Items of one page of a search. */
export const SEARCH_PAGE_ITEMS = 1_000;
