/** The limits of the Kafka connectors (docs/reference/limits.md). */

/** The timeout for opening a connection, including the TLS handshake and the login. */
export const KAFKA_CONNECT_TIMEOUT_MS = 20_000;
export const KAFKA_REQUEST_TIMEOUT_MS = 30_000;
/** The number of retries of a request. The backoff doubles and adds up to about 6 s, which is enough for a leader election. */
export const KAFKA_RETRIES = 5;
export const KAFKA_FIRST_RETRY_MS = 200;
/** How long a fetch waits for messages, and thus how long a consumer needs to stop. */
export const KAFKA_FETCH_WAIT_MS = 500;
export const KAFKA_HEARTBEAT_MS = 3_000;
/** The largest batch of messages after decompression. By default, brokers accept 1 MB of compressed data. */
export const MAX_KAFKA_BATCH_BYTES = 256 * 1024 * 1024;
