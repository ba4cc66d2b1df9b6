/** The limits of a scenario and of shrinking it. Durations are in virtual time unless stated otherwise. */

/** A request that is still open after this time counts as unanswered, because every timeout of the gateway is shorter. */
export const RESPONSE_TIMEOUT_MS = 180_000;

/** The time within which the simulated Grevy cluster has to become idle, even after a restart or a failover. */
export const REST_TIMEOUT_MS = 120_000;

/** A scenario that writes more records than this is assumed to have an endless loop in a model, and is abandoned. */
export const MAX_RECORDS = 15_000;

/**
 * The record limit for scenarios that test runaway loops with a small loop budget. Such a scenario sends no more requests after
 * `MAX_RECORDS` records, and the engine should then stop its loops. Reaching this higher limit means that it has not, which is
 * reported as a bug.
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

/**
 * The range of steps in which a scenario performs its round trips, which export its state and import it again. It performs one
 * for each import reader, at a random step.
 */
export const FIRST_ROUND_TRIP_STEP = 40;
export const LAST_ROUND_TRIP_STEP = 130;

/** How many smaller scenarios are tried for one failure. */
export const MAX_SHRINKING_RUNS = 500;

/** The real-time limit for one scenario. A thread that takes longer is assumed to be in an endless loop. */
export const SCENARIO_TIMEOUT_MS = 300_000;

/**
 * The maximum message size in scenarios with large variables. It must exceed the safety margin that the engine reserves in a
 * record batch, because otherwise that margin would hide bugs in the calculation of sizes.
 */
export const SMALL_MESSAGE_BYTES = 128 * 1024;

/**
 * The loop budget and the commands per batch in scenarios with runaway loops. They are so small that most chains of commands get
 * postponed.
 */
export const SMALL_LOOP_STEPS = 20;
export const SMALL_BATCH_COMMANDS = 5;

/**
 * The maximum size to which a test fills a request field, even if the API allows more. It keeps the request below the maximum
 * message size.
 */
export const MAX_FILLED_FIELD_BYTES = 256 * 1024;
