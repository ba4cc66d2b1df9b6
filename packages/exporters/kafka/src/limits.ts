/** The limits of the Kafka exporter. */

/** The JSON size at which a batch ends. Kafka accepts 1 MB by default, which also has to cover keys and framing. */
export const MAX_BATCH_JSON_BYTES = 768 * 1024;

/** The idle time after which TCP sends keep-alive probes. */
export const KEEP_ALIVE_DELAY_MS = 60_000;
