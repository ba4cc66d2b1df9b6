/**
 * A Kafka client that checks every connection against the address policy, including the connections to brokers that the Kafka
 * cluster advertises.
 */
import type { Socket } from 'node:net';
import { type ConnectorContext, ConnectorError, ConnectorInputError, messageOf } from '@grevy/connectors';
import { correctKafkaJs } from '@grevy/exporter-kafka/library-corrections';
import { type ISocketFactory, Kafka, logLevel } from 'kafkajs';
import { BrokerSocket } from './broker-socket.js';
import type { ClientSettings } from './client-settings.js';
import {
  KAFKA_CONNECT_TIMEOUT_MS,
  KAFKA_FIRST_RETRY_MS,
  KAFKA_REQUEST_TIMEOUT_MS,
  KAFKA_RETRIES,
} from './limits.js';

export const RETRY = { retries: KAFKA_RETRIES, initialRetryTime: KAFKA_FIRST_RETRY_MS };

/**
 * Runs `work` with a Kafka client, and closes all connections afterwards.
 * @param work gets a signal that is aborted when the policy rejects an address, or when the caller's signal is aborted. `work`
 * must end then, because the library would keep retrying.
 * @param onLoggedError gets the errors that the library handles by itself
 */
export async function withKafka<T>(
  { servers, ignored, secureContext, ...settings }: ClientSettings,
  { network, log, mask, signal }: Pick<ConnectorContext, 'network' | 'log' | 'mask' | 'signal'>,
  work: (kafka: Kafka, stopped: AbortSignal) => Promise<T>,
  onLoggedError: (message: string) => void = () => undefined,
): Promise<T> {
  if (settings.sasl !== undefined && 'password' in settings.sasl) mask.add(settings.sasl.password);
  if (ignored.length > 0) log.warn(`Without effect in 'additionalProperties': ${ignored.join(', ')}`);
  signal.throwIfAborted();
  const stop = new AbortController();
  const onAborted = (): void => stop.abort(signal.reason);
  signal.addEventListener('abort', onAborted);
  const sockets = new Set<BrokerSocket>();

  const socketFactory: ISocketFactory = ({ host, port, onConnect }) => {
    stop.signal.throwIfAborted();
    const socket = new BrokerSocket();
    sockets.add(socket.once('close', () => sockets.delete(socket)));
    socket
      .open(network, { host: decodeURIComponent(host), port }, settings.ssl === true, secureContext)
      .then(onConnect, (error: unknown) => {
        if (error instanceof ConnectorInputError) stop.abort(error);
        socket.destroy(new Error(messageOf(error)));
      });
    // The cast is safe, because the library calls only stream methods and `unref`.
    return socket as unknown as Socket;
  };
  correctKafkaJs(import.meta.url);
  const kafka = new Kafka({
    ...settings,
    // The host is encoded, because the library splits an address at its first colon, which would break an IPv6 address.
    brokers: servers.map(({ host, port }) => `${encodeURIComponent(host)}:${port}`),
    socketFactory,
    connectionTimeout: KAFKA_CONNECT_TIMEOUT_MS,
    authenticationTimeout: KAFKA_CONNECT_TIMEOUT_MS,
    requestTimeout: KAFKA_REQUEST_TIMEOUT_MS,
    retry: RETRY,
    logLevel: logLevel.ERROR,
    logCreator: () => (entry) => onLoggedError(entry.log.message),
  });

  try {
    return await work(kafka, stop.signal);
  } catch (error) {
    if (error instanceof ConnectorError) throw error;
    const addresses = servers.map(({ host, port }) => `${host}:${port}`).join(', ');
    throw new ConnectorError(`Kafka at ${addresses} failed: ${messageOf(error)}`, {
      code: errorTypeOf(error),
      cause: error,
    });
  } finally {
    signal.removeEventListener('abort', onAborted);
    stop.abort();
    // The sockets are destroyed with an error, so that the library abandons its pending requests.
    for (const socket of sockets) socket.destroy(new Error('The connection was closed.'));
  }
}

/** Returns a promise that rejects with the signal's reason when the signal is aborted. */
export function whenAborted(signal: AbortSignal): Promise<never> {
  return new Promise((_resolve, reject) => {
    const onAborted = (): void =>
      reject(signal.reason instanceof Error ? signal.reason : new Error('Stopped.'));
    if (signal.aborted) onAborted();
    else signal.addEventListener('abort', onAborted, { once: true });
  });
}

/** Returns Kafka's name for an error, such as `MESSAGE_TOO_LARGE`. The library may wrap the error several times. */
function errorTypeOf(error: unknown): string | undefined {
  if (!(error instanceof Error)) return undefined;
  return 'type' in error && typeof error.type === 'string' ? error.type : errorTypeOf(error.cause);
}
