/**
 * Ends waiting for answers of a stream that cannot come any more: the connection broke, or the stream has a new leader, and
 * the one before does not answer for what it had in hand.
 */
import type { NatsConnection } from '@nats-io/transport-node';
import { subscribeLasting } from '../nats/lasting-subscription.js';
import { electionSubject } from './stream-leader.js';

export class LostAnswers {
  readonly #waiting = new Set<(error: Error) => void>();

  constructor(connection: NatsConnection, stream: string) {
    void this.#watch(connection);
    subscribeLasting(connection, electionSubject(stream), () =>
      this.#endWaiting('the stream has a new leader'),
    );
  }

  /** The answer, or a rejection as soon as it cannot come any more. */
  orNever<T>(answer: Promise<T>): Promise<T> {
    return new Promise((resolve, reject) => {
      this.#waiting.add(reject);
      answer.then(resolve, reject).finally(() => this.#waiting.delete(reject));
    });
  }

  async #watch(connection: NatsConnection): Promise<void> {
    for await (const { type } of connection.status()) {
      if (type === 'disconnect' || type === 'close') this.#endWaiting('the connection is lost');
    }
  }

  #endWaiting(why: string): void {
    for (const reject of this.#waiting) reject(new Error(why));
    this.#waiting.clear();
  }
}
