/** The limits of a scenario and of shrinking it. Durations are in virtual time unless stated otherwise. */

/** A request that is still open after this time counts as unanswered, because every timeout of the gateway is shorter. */
export const RESPONSE_TIMEOUT_MS = 180_000;

/** The time within which the product has to become idle, even after a restart or a failover. */
export const REST_TIMEOUT_MS = 120_000;

/** A scenario that writes more records than this is assumed to have an endless loop in a model, and is abandoned. */
export const MAX_RECORDS = 15_000;

/**
 * The record limit for scenarios with a small loop budget. Such a scenario takes no further steps after `MAX_RECORDS`, and its
 * loops should then stop. So reaching this higher limit is reported as a bug.
 */
export const MAX_RUNAWAY_RECORDS = 150_000;

/**
 * The most runaway loops that one batch operation may resume. Each resumed loop gets a new budget of steps, so more loops could
 * exceed `MAX_RUNAWAY_RECORDS`.
 */
export const MAX_RESUMED_STOPS = 6;

export const MAX_ADDED_PARTITIONS = 2;

/** The maximum number of steps in a generated scenario. */
export const MAX_STEPS = 400;

/** A generated scenario has an inspection step at this interval. */
export const STEPS_PER_INSPECTION = 40;

/** A scenario with round trips makes one for each import reader, at a random step within this range. */
export const FIRST_ROUND_TRIP_STEP = 40;
export const LAST_ROUND_TRIP_STEP = 130;

/** How many smaller scenarios are tried for one failure. */
export const MAX_SHRINKING_RUNS = 500;

/** The real-time limit for one scenario. A thread that takes longer is assumed to be in an endless loop. */
export const SCENARIO_TIMEOUT_MS = 300_000;

/**
 * The maximum message size in scenarios with large variables. It must be larger than the space that the engine reserves in a
 * compact batch, because otherwise the reserve would hide bugs in the size calculation.
 */
export const SMALL_MESSAGE_BYTES = 128 * 1024;

/**
 * The loop budget and the commands per batch in scenarios with runaway loops. They are so small that most chains of commands get
 * postponed.
 */
export const SMALL_LOOP_STEPS = 20;
export const SMALL_BATCH_COMMANDS = 5;

/** A field with a higher maximum is only filled up to this size, so that its request stays below the maximum message size. */
export const MAX_FILLED_FIELD_BYTES = 256 * 1024;
