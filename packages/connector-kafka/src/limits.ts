/** The limits of the Kafka connectors (docs/reference/limits.md). */

/** Opening a connection with TLS, and logging in. */
export const KAFKA_CONNECT_TIMEOUT_MS = 20_000;
export const KAFKA_REQUEST_TIMEOUT_MS = 30_000;
/** The client repeats a request so often, with pauses that double: about 6 s, enough for the election of a leader. */
export const KAFKA_RETRIES = 5;
export const KAFKA_FIRST_RETRY_MS = 200;
/** How long a fetch waits for messages, and thus how long a consumer needs to stop. */
export const KAFKA_FETCH_WAIT_MS = 500;
export const KAFKA_HEARTBEAT_MS = 3_000;
/** One batch of messages after decompression. Brokers take 1 MB of compressed data by default. */
export const MAX_KAFKA_BATCH_BYTES = 256 * 1024 * 1024;
