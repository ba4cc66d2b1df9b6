/**
 * The web pages search unindexed rows in growing steps, newest rows first. This file defines the sizes of those steps (ADR 189).
 */

/** The number of rows that the first step reads, by kind of search. Each keeps that step below 3,000 reads from a cold disk. */
export const FIRST_SEARCH_DEPTHS = {
  decisions: 10_000,
  doneTasks: 300,
  taggedInstances: 20_000,
} as const;

/** Each further step reads this many times the rows of the step before. */
export const SEARCH_DEPTH_FACTOR = 10;
