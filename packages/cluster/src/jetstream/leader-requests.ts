/**
 * Sends appends and reads to a stream's leader, and waits for their responses. It does not use the client's `request`, which
 * cannot be aborted, and builds an error with a stack trace after every successful response.
 */
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import { createInbox, type MsgHdrs, type NatsConnection, type Payload } from '@nats-io/transport-node';
import { NO_RESPONDERS } from '../cluster-channel.js';
import { subscribeLasting } from '../nats/lasting-subscription.js';
import { electionSubject } from './stream-leader.js';

export class LeaderRequests {
  readonly #inbox = createInbox();
  /**
   * The callbacks of the pending requests, by reply subject. No subject is used twice, so a late response cannot confirm another
   * append.
   */
  readonly #waiting = new Map<string, (response: Uint8Array | Error) => void>();
  #sent = 0;

  constructor(
    private readonly connection: NatsConnection,
    stream: string,
  ) {
    void this.#watchConnection();
    subscribeLasting(connection, `${this.#inbox}.*`, ({ subject, headers, data }) =>
      this.#waiting.get(subject)?.(headers?.code === NO_RESPONDERS ? new Error('no responders') : data),
    );
    // An election rejects all pending requests, because the new leader does not respond to what was sent before its election.
    subscribeLasting(connection, electionSubject(stream), () =>
      this.#rejectAll('the stream has a new leader'),
    );
  }

  /** Rejects after the timeout, or as soon as no response can come. An append may be stored all the same. */
  send(
    subject: string,
    bytes: Payload,
    headers: MsgHdrs | undefined,
    timeoutMs: number,
  ): Promise<Uint8Array> {
    return new Promise((resolve, reject) => {
      this.#sent += 1;
      const reply = `${this.#inbox}.${this.#sent}`;
      this.connection.publish(subject, bytes, headers === undefined ? { reply } : { reply, headers });
      const settle = (response: Uint8Array | Error): void => {
        timer.cancel();
        this.#waiting.delete(reply);
        if (response instanceof Error) reject(response);
        else resolve(response);
      };
      const timer = SYSTEM_RUNTIME.after(timeoutMs, () => settle(new Error('timeout')));
      this.#waiting.set(reply, settle);
    });
  }

  async #watchConnection(): Promise<void> {
    for await (const { type } of this.connection.status()) {
      if (type === 'disconnect' || type === 'close') this.#rejectAll('the connection is lost');
    }
  }

  #rejectAll(reason: string): void {
    for (const settle of this.#waiting.values()) settle(new Error(reason));
  }
}
