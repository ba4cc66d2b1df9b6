/** Turns failures of the Kafka client into messages for the operator. */
import { messageOf } from '@grevy/protocol/message-of';

/** Advice for the operator, keyed by the Kafka error type or the name of the client's error. */
const ADVICE: Readonly<Record<string, string>> = {
  INVALID_TOPIC_EXCEPTION: 'A topic name may contain only letters, digits, dots, dashes and underscores',
  UNKNOWN_TOPIC_OR_PARTITION: 'Create the topic, or let the server create topics',
  TOPIC_AUTHORIZATION_FAILED: 'Grant the exporter’s user permission to write to the topic',
  KafkaJSSASLAuthenticationError: "Check user and password in the argument 'producer.config'",
  KafkaJSConnectionError:
    "Check the argument 'producer.servers', and 'security.protocol' in 'producer.config'",
};

/**
 * Returns the Kafka error type or the name of the client's error. It follows `cause`, because the client wraps errors several
 * times.
 */
export function failureKind(error: unknown): string {
  if (!(error instanceof Error)) return '';
  if ('type' in error && typeof error.type === 'string') return error.type;
  return Object.hasOwn(ADVICE, error.name) ? error.name : failureKind(error.cause);
}

/** Wraps a failure in an error that names the servers and topics, and gives advice. */
export function describedFailure(error: unknown, servers: string, topics: Iterable<string>): Error {
  const reason = messageOf(error);
  const advice = ADVICE[failureKind(error)];
  return new Error(
    `Kafka at ${servers} did not accept records for the topics ${[...topics].join(', ')}: ${reason}` +
      (advice === undefined ? '' : `. ${advice}`),
    { cause: error },
  );
}
