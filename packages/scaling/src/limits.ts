/** Every limit of changing a cluster, in one place. */

/** Brokers in a cluster. Each one votes in JetStream and has a route to every other. */
export const MAX_BROKERS = 256;

/** A stream has at most so many replicas. */
export const MAX_REPLICATION_FACTOR = 5;

/** How often the coordinator checks whether the current step can go on. */
export const STEP_POLL_MS = 200;

/** How often it logs what a step is waiting for. */
export const WAIT_LOG_PERIOD_MS = 10_000;

/** Between changes, the streams of one partition that has moved are compared with the configuration in each period. */
export const STREAM_CHECK_PERIOD_MS = 10_000;

/** How often a request is planned again when the configuration has changed before the plan was stored. */
export const MAX_PLANNING_ATTEMPTS = 10;

/** How long a command that adds partitions waits for the first partition. It is sent again afterwards. */
export const SCALE_COMMAND_TIMEOUT_MS = 5000;
