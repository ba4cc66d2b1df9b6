/** Messages between the processes of a cluster. They may get lost, and arrive at most once. */
import type { NatsConnection } from '@nats-io/transport-node';
import { errors } from '@nats-io/transport-node';
import { messageOf } from '@grevy/protocol/message-of';
import { subscribeLasting } from './nats/lasting-subscription.js';

/** The status with which the NATS server responds if a subject has no subscriber. */
export const NO_RESPONDERS = 503;

export interface ReceivedMessage {
  readonly bytes: Uint8Array;
  /** The message's subject, without the prefix of the cluster. */
  readonly subject: string;
  /**
   * Whether this is the notice that a message had no subscriber. The notice arrives on the subject that was passed to `publish`
   * as `undelivered`.
   */
  readonly isUndelivered?: boolean;
  /** Sends a response. Does nothing if the sender does not expect one. */
  answer(bytes: Uint8Array): void;
}

export type ChannelAnswer =
  | { readonly kind: 'answer'; readonly bytes: Uint8Array }
  /** The subject has no subscriber, so the request was certainly not delivered. */
  | { readonly kind: 'nobody' }
  /** No response has come, but the request may have been delivered. */
  | { readonly kind: 'unknown'; readonly why: string };

export interface ClusterChannel {
  /**
   * Publishes a message, which may get lost.
   * @param undelivered the subject on which the sender is notified if the message has no subscriber
   */
  publish(subject: string, bytes: Uint8Array, undelivered?: string): void;
  /** Sends the buffered messages now, instead of after the current task. Undefined if the channel has no buffer. */
  flush?(): void;
  request(subject: string, bytes: Uint8Array, timeoutMs: number): Promise<ChannelAnswer>;
  /**
   * Calls the listener with each message on a subject.
   * @returns a function that ends the subscription
   */
  subscribe(subject: string, listener: (message: ReceivedMessage) => void): () => void;
}

/** Returns the prefix of all subjects that belong to a cluster. */
export function channelPrefix(clusterName: string): string {
  return `grevy.${clusterName}.`;
}

interface SharedSubscription {
  readonly listeners: Set<(message: ReceivedMessage) => void>;
  readonly unsubscribe: () => void;
}

/**
 * Creates a channel over a NATS connection.
 * @param prefix keeps clusters on one NATS apart; subjects are relative to it
 */
export function natsChannel(connection: NatsConnection, prefix: string): ClusterChannel {
  /**
   * The subscriptions by subject. Listeners of the same subject share a subscription, so that this process receives each message
   * only once.
   */
  const shared = new Map<string, SharedSubscription>();

  const share = (subject: string): SharedSubscription => {
    const listeners: SharedSubscription['listeners'] = new Set();
    const unsubscribe = subscribeLasting(connection, prefix + subject, (message) => {
      const received: ReceivedMessage = {
        bytes: message.data,
        subject: message.subject.slice(prefix.length),
        isUndelivered: message.headers?.code === NO_RESPONDERS,
        answer: (bytes) => sendOrDrop(() => message.respond(bytes)),
      };
      for (const listener of listeners) listener(received);
    });
    const created = { listeners, unsubscribe };
    shared.set(subject, created);
    return created;
  };

  return {
    publish: (subject, bytes, undelivered) =>
      sendOrDrop(() =>
        connection.publish(
          prefix + subject,
          bytes,
          undelivered === undefined ? {} : { reply: prefix + undelivered },
        ),
      ),
    flush: () => void connection.flush().catch(() => undefined),
    request: async (subject, bytes, timeoutMs) => {
      try {
        const { data } = await connection.request(prefix + subject, bytes, { timeout: timeoutMs });
        return { kind: 'answer', bytes: data };
      } catch (error) {
        return isNobody(error) ? { kind: 'nobody' } : { kind: 'unknown', why: messageOf(error) };
      }
    },
    subscribe: (subject, listener) => {
      const { listeners, unsubscribe } = shared.get(subject) ?? share(subject);
      listeners.add(listener);
      return () => {
        if (!listeners.delete(listener) || listeners.size > 0) return;
        shared.delete(subject);
        unsubscribe();
      };
    },
  };
}

/**
 * Sends a message, and drops it if the NATS client is closed or the message exceeds the server's `max_payload`. The protocols on
 * this channel tolerate lost messages, and the callers are timers and listeners that could not handle an error.
 */
function sendOrDrop(send: () => unknown): void {
  try {
    send();
  } catch (error) {
    if (!(error instanceof errors.ClosedConnectionError || error instanceof errors.InvalidArgumentError))
      throw error;
  }
}

function isNobody(error: unknown): boolean {
  return (
    error instanceof errors.NoRespondersError ||
    (error instanceof errors.RequestError && error.isNoResponders())
  );
}
