/** Requests to the JetStream API, whose responses are JSON. */
import type { NatsConnection } from '@nats-io/transport-node';
import { REQUEST_TIMEOUT_MS } from '../limits.js';
import { jetStreamLimit, withLimit } from '../nats/nats-limits.js';

/** An error response of JetStream. */
export class JetStreamError extends Error {
  override readonly name = 'JetStreamError';

  constructor(
    readonly status: number,
    /** The `err_code` of the response, which identifies the cause. */
    readonly code: number,
    message: string,
  ) {
    super(withLimit(message, jetStreamLimit(code)));
  }
}

export type JsonObject = Readonly<Record<string, unknown>>;

/** The JetStream error codes that the log handles specifically. */
export const WRONG_LAST_SEQUENCE = 10071;
export const STREAM_NOT_FOUND = 10059;
const NO_MESSAGE_FOUND = 10037;
const NO_SUITABLE_SERVERS = 10005;
const REPLICAS_NEED_CLUSTER = 10074;

/** Whether the error means that JetStream has too few servers for the requested number of replicas. */
export function hasTooFewServers(error: unknown): error is JetStreamError {
  return error instanceof JetStreamError && [NO_SUITABLE_SERVERS, REPLICAS_NEED_CLUSTER].includes(error.code);
}

/**
 * Whether the error means that the message does not exist. The status alone is not enough: "stream not found" has the same
 * status, and a server that has just joined returns that even for existing streams.
 */
export function isNoMessage(error: unknown): boolean {
  return error instanceof JetStreamError && error.code === NO_MESSAGE_FOUND;
}

/**
 * Sends a request to the JetStream API, such as `STREAM.INFO.<name>`, and returns the parsed response.
 * @throws {JetStreamError} if JetStream rejects the request
 * @throws the connection's error if no response arrives in time
 */
export async function requestJetStream(
  connection: NatsConnection,
  operation: string,
  body: JsonObject = {},
  timeoutMs = REQUEST_TIMEOUT_MS,
): Promise<JsonObject> {
  const { data } = await connection.request(`$JS.API.${operation}`, JSON.stringify(body), {
    timeout: timeoutMs,
  });
  return readAnswer(data);
}

/**
 * Parses a response of the JetStream API.
 * @throws {JetStreamError} if the response is an error
 */
export function readAnswer(data: Uint8Array): JsonObject {
  const answer: unknown = JSON.parse(new TextDecoder().decode(data));
  if (!isObject(answer)) throw new JetStreamError(0, 0, 'JetStream did not respond with an object.');
  const { error } = answer;
  if (!isObject(error)) return answer;
  throw new JetStreamError(Number(error['code']), Number(error['err_code']), String(error['description']));
}

export function isObject(value: unknown): value is JsonObject {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** Returns the value as an object, or an empty object, because NATS omits empty fields. */
export function objectOf(value: unknown): JsonObject {
  return isObject(value) ? value : {};
}

export function objectsOf(value: unknown): readonly JsonObject[] {
  return Array.isArray(value) ? value.filter(isObject) : [];
}
