/** The limits of the Kafka exporter. */

/** A batch ends with the record that reaches this size. Kafka takes 1 MB by default, and keys and framing need room too. */
export const MAX_BATCH_JSON_BYTES = 768 * 1024;

/** The idle time after which TCP sends keep-alive probes. */
export const KEEP_ALIVE_DELAY_MS = 60_000;
