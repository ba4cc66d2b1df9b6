/** Reads the size of a log's stream. */
import type { NatsConnection } from '@nats-io/transport-node';
import { isObject, requestJetStream } from './jetstream-api.js';

export interface LogSize {
  readonly bytes: number;
  readonly firstEntry: number;
  readonly lastEntry: number;
}

/**
 * Returns the size of a log's stream in bytes, and its first and last entry.
 * @throws when the stream has no leader at the moment
 */
export async function logSize(connection: NatsConnection, stream: string): Promise<LogSize> {
  const { state } = await requestJetStream(connection, `STREAM.INFO.${stream}`);
  if (!isObject(state)) throw new Error(`Stream ${stream} did not report its state.`);
  return {
    bytes: Number(state['bytes']),
    firstEntry: Number(state['first_seq']),
    lastEntry: Number(state['last_seq']),
  };
}
