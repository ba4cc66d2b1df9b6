/** Every bound of the test engine, in one place. */

/**
 * The default number of log records that may be written without the engine becoming idle. A process that writes more is taken to
 * loop endlessly, and the engine stops instead of filling the memory.
 */
export const MAX_RECORDS_WITHOUT_REST = 200_000;

/** The number of jobs that a mock worker activates at once. It activates the remaining jobs afterwards. */
export const JOBS_PER_ACTIVATION = 1_000;

/** The default timeout of a job that a mock worker keeps without responding, in ms. */
export const DEFAULT_JOB_TIMEOUT_MS = 5 * 60_000;

/** How long `idle` waits for a job handler that does not return, in ms of real time. */
export const DEFAULT_HANDLER_TIMEOUT_MS = 4_000;

/** How long in-process clients wait for a response, and workers for jobs, in ms of real time. */
export const REQUEST_TIMEOUT_MS = 60 * 60_000;

/** While a worker has jobs, `idle` polls at this interval, in ms of real time. */
export const POLL_INTERVAL_MS = 20;

/**
 * While clients are connected over a port, the engine counts as idle only after this long without new activity, in ms of real
 * time.
 */
export const QUIET_MS = 30;

/** The maximum number of trace lines that a failed assertion prints. The last lines are kept. */
export const MAX_STORY_LINES = 60;
export const MAX_FORMATTED_VALUE_CHARACTERS = 200;

/** The longest interval at which a real-time partition checks its clock while it has a pending due date, in ms. */
export const LONGEST_ALARM_MS = 1_000;

/** The bytes of records that a control service client may leave unread before sending pauses. */
export const MAX_UNREAD_RECORD_BYTES = 4 * 1024 * 1024;

/** The maximum size of a control service request, in bytes. A request contains at most one number. */
export const MAX_CONTROL_REQUEST_BYTES = 1_024;

/** The default number of paths through a process that a simulation tries. */
export const DEFAULT_SIMULATED_PATHS = 1_000;
export const MAX_SIMULATED_PATHS = 1_000_000;

/** A path with more steps counts as endless. A loop that ends by chance practically never takes this many. */
export const MAX_SIMULATED_STEPS = 400;

/** The equivalent of MAX_RECORDS_WITHOUT_REST for simulations. It is lower, because a simulation runs many paths. */
export const SIMULATED_RECORDS_WITHOUT_REST = 10_000;

/** A simulation stops after this many endless paths, because each of them takes long. */
export const MAX_ENDLESS_PATHS = 10;

/** Where the clock of a simulation begins, in epoch milliseconds: 2026-01-05T09:00:00Z, a Monday. */
export const SIMULATION_START_MS = Date.UTC(2026, 0, 5, 9);

/**
 * The number of value sets that a simulation tries on a conditional event before it reports that it cannot meet the condition.
 */
export const MAX_CONDITION_GUESSES = 200;

/** The maximum number of messages that a failed assertion lists because they almost matched a subscription. */
export const MAX_MISSED_MESSAGES = 5;

/**
 * A replay has to guess the recorded run's time zone, and tries only one of the zones that have equal offsets. This is the
 * maximum number of instants at which it compares the offsets.
 */
export const MAX_COMPARED_ZONE_INSTANTS = 20;

/** The maximum number of parsed models that a shadow run caches. */
export const MAX_SHADOW_MODELS = 500;

/** How many more events than were recorded a replay may write before it counts as endless. */
export const MAX_SURPLUS_EVENTS = 10_000;

/**
 * The allowed difference between a timer's recorded and replayed due dates. Zeebe reads its clock slightly before it timestamps
 * the record.
 */
export const DUE_DATE_TOLERANCE_MS = 10_000;

/** The maximum number of random numbers that a replay tries in order to give a condition its recorded result. */
export const MAX_DRAWS_PER_CONDITION = 64;
export const MAX_DRAWS_PER_INSTANCE = 1_000;

/**
 * If a replay differs from its recording, it is repeated in other time zones. That search is given up for a kind of difference
 * once it has failed for this many instances.
 */
export const MAX_ZONE_SEARCHES = 2;

/** The maximum number of causes that a report lists for a process. The counts always include all causes. */
export const MAX_REPORTED_CAUSES = 100;
export const MAX_REPORTED_EXAMPLES = 3;
export const MAX_REPORTED_VALUE_LENGTH = 400;

/** The maximum number of seeds that are tried for a generated test whose path depends on random numbers. */
export const MAX_TEST_SEEDS = 256;

/**
 * How far the clock of a generated test may deviate from the recorded run, in ms. It deviates if the test has to wait for a start
 * timer, or for a timer in a user-supplied model.
 */
export const MAX_TIMER_SHIFT_MS = 60_000;

/** The maximum number of fields that a contract violation lists. */
export const MAX_NAMED_VIOLATIONS = 10;
export const MAX_SHOWN_VALUE_LENGTH = 200;

/** How often a simulation draws a value before it gives up on a schema. */
export const MAX_DRAW_ATTEMPTS = 20;

/** The maximum nesting depth of a generated value. */
export const MAX_DRAWN_DEPTH = 12;
