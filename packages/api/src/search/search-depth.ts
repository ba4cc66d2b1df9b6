/**
 * Where no index helps, the web pages search only the newest rows at first, and then more rows in each further step. This file
 * defines the sizes of those steps (ADR 189).
 */

/**
 * The number of rows that the first step of a search covers, by kind of search. Each number is chosen so that the step needs
 * fewer than 3,000 disk reads when nothing is cached.
 */
export const FIRST_SEARCH_DEPTHS = {
  decisions: 10_000,
  doneTasks: 300,
  taggedInstances: 20_000,
} as const;

/** If a search is repeated with a greater depth, it reads this many times as many rows as before. */
export const SEARCH_DEPTH_FACTOR = 10;
