/** Every limit of changing a cluster, in one place. */

/** The maximum number of brokers in a cluster. Each broker votes in JetStream and has a route to every other broker. */
export const MAX_BROKERS = 256;

/** The maximum number of replicas of a stream. */
export const MAX_REPLICATION_FACTOR = 5;

/** How often the coordinator checks whether the current step can go on. */
export const STEP_POLL_MS = 200;

/** The interval at which the coordinator logs what a step is waiting for. */
export const WAIT_LOG_PERIOD_MS = 10_000;

/** The interval at which the coordinator, between changes, compares one moved partition's streams with the configuration. */
export const STREAM_CHECK_PERIOD_MS = 10_000;

/**
 * The maximum number of attempts to plan a request. It is planned again if the configuration changes before the plan is stored.
 */
export const MAX_PLANNING_ATTEMPTS = 10;

/**
 * How long a request waits for the stored configuration to become readable. After the loss of a machine, its stream has an
 * election of its own, which can end seconds after that of the first partition.
 */
export const CONFIGURATION_ELECTION_MS = 15_000;

/** The timeout of a command to the first partition while partitions are added. After it, the command is sent again. */
export const SCALE_COMMAND_TIMEOUT_MS = 5000;
