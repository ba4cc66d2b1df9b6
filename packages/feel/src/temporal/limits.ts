/** The limits of the temporal code. Each of them keeps a cache from growing with the input. */

/** The maximum number of time zones whose rules are cached. The tz database has about 600 zones. */
export const MAX_CACHED_ZONES = 640;

/** The maximum number of years per zone whose offset changes are cached. Beyond it, the oldest half is evicted. */
export const MAX_CACHED_YEARS_PER_ZONE = 128;

/**
 * An evaluation budget is charged once for each year of a time zone whose rules it looks up, except for the first
 * `FREE_YEARS_PER_BUDGET` years. This is the maximum number of years that it remembers as already charged.
 */
export const MAX_YEARS_PER_BUDGET = 10_000;
export const FREE_YEARS_PER_BUDGET = 4;
