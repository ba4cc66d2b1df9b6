/** Names the NATS setting that has caused an error, because the error messages of NATS do not. */

/** The NATS setting behind each JetStream error code (`err_code`): https://docs.nats.io/reference/jetstream/errors */
const JETSTREAM_LIMITS: ReadonlyMap<number, string> = new Map([
  [10002, "the account's jetstream.max_file"],
  [10023, 'jetstream.max_file_store of a server'],
  [10027, "the account's jetstream.max_streams"],
  [10047, "jetstream.max_file_store of a server, or the account's jetstream.max_file"],
  [10054, 'max_msg_size of the stream'],
  [10113, "the account's jetstream.max_bytes_required"],
  [10158, 'jetstream.max_buffered_size or max_buffered_msgs of a server'],
]);

/**
 * The NATS setting behind each protocol error, matched by the error's text:
 * https://docs.nats.io/reference/reference-protocols/nats-protocol
 */
const CONNECTION_LIMITS: readonly (readonly [RegExp, string])[] = [
  [/maximum account active connections/i, "the account's limits.max_connections"],
  [/maximum connections/i, 'max_connections'],
  [/maximum subscriptions/i, 'max_subscriptions'],
  [/maximum payload|max_payload/i, 'max_payload'],
  [/maximum control line/i, 'max_control_line'],
  [/slow consumer/i, 'max_pending or write_deadline'],
];

/** Names the NATS setting that has caused a JetStream error. Returns undefined if the error is not about a limit. */
export function jetStreamLimit(errorCode: number): string | undefined {
  return JETSTREAM_LIMITS.get(errorCode);
}

/** Names the NATS setting that has caused a connection error. Returns undefined if the error is not about a limit. */
export function connectionLimit(message: string): string | undefined {
  return CONNECTION_LIMITS.find(([pattern]) => pattern.test(message))?.[1];
}

export function withLimit(message: string, limit: string | undefined): string {
  return limit === undefined ? message : `${message} (the limit of NATS is ${limit})`;
}
