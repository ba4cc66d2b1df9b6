/**
 * A NATS subscription that is renewed whenever the server ends it. The server does so while its permissions forbid the
 * subscription.
 */
import type { Timer } from '@grevy/protocol';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import type { Msg, NatsConnection, Subscription } from '@nats-io/transport-node';
import { RESUBSCRIBE_MS } from '../limits.js';

/**
 * Subscribes to a subject, and subscribes again whenever the server ends the subscription.
 * @returns a function that ends the subscription
 */
export function subscribeLasting(
  connection: NatsConnection,
  subject: string,
  listener: (message: Msg) => void,
): () => void {
  let subscription: Subscription | undefined;
  let renewal: Timer | undefined;
  const subscribe = (): void => {
    if (connection.isClosed()) return;
    subscription = connection.subscribe(subject, {
      callback: (error, message) => {
        if (error === null) listener(message);
        else renewal = SYSTEM_RUNTIME.after(RESUBSCRIBE_MS, subscribe);
      },
    });
  };
  subscribe();
  return () => {
    renewal?.cancel();
    subscription?.unsubscribe();
  };
}
