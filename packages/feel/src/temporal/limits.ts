/** The limits of the temporal code. Each of them keeps a cache from growing with the input. */

/** The maximum number of time zones whose rules are cached. The tz database has about 600 zones. */
export const MAX_CACHED_ZONES = 640;

/** The maximum number of years per zone whose offset changes are cached. Beyond it, the oldest half is evicted. */
export const MAX_CACHED_YEARS_PER_ZONE = 128;

/**
 * The maximum number of time zone lookups that one evaluation budget remembers. Looking up a zone's rules for a year costs
 * evaluation steps, unless the budget remembers that lookup. The first `FREE_YEARS_PER_BUDGET` lookups are free.
 */
export const MAX_YEARS_PER_BUDGET = 10_000;
export const FREE_YEARS_PER_BUDGET = 4;
