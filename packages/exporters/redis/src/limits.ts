/** Every limit of this exporter, in one place. */

export const CONNECT_TIMEOUT_MS = 5_000;

/** The idle time after which TCP sends keep-alive probes. */
export const KEEP_ALIVE_MS = 5_000;
