/** Every limit of this exporter, in one place. */

export const CONNECT_TIMEOUT_MS = 5_000;

/** TCP keep-alive probes begin after a connection has been idle for so long. */
export const KEEP_ALIVE_MS = 5_000;
