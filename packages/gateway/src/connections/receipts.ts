/**
 * Whether a client has what was sent to it. Its side of the connection answers a ping only when it has read all that was
 * sent before (RFC 9113 §6.7), so one follows what must not get lost.
 *
 * Invariant: one ping at a time for each connection; what is sent meanwhile shares the next one.
 */
import type { CallConnection } from '../grpc/call-stream.js';

/** Hears whether everything that was sent until now has arrived; false when the connection ended before. */
type Receipt = (isReceived: boolean) => void;

export class Receipts {
  readonly #connections = new WeakMap<CallConnection, ConnectionReceipts>();

  /** To be called when the bytes have left. */
  ask(connection: CallConnection, receipt: Receipt): void {
    if (connection.isOver) {
      receipt(false);
      return;
    }
    let receipts = this.#connections.get(connection);
    if (receipts === undefined) {
      receipts = new ConnectionReceipts(connection);
      this.#connections.set(connection, receipts);
    }
    receipts.ask(receipt);
  }
}

class ConnectionReceipts {
  #waiting: Receipt[] = [];
  #isPinging = false;

  constructor(private readonly connection: CallConnection) {}

  ask(receipt: Receipt): void {
    this.#waiting.push(receipt);
    if (!this.#isPinging) this.#ping();
  }

  #ping(): void {
    const asked = this.#waiting;
    this.#waiting = [];
    this.#isPinging = true;
    this.connection.ping((isAnswered) => {
      this.#isPinging = false;
      for (const receipt of asked) receipt(isAnswered);
      if (this.#waiting.length === 0) return;
      if (this.connection.isOver) for (const receipt of this.#waiting.splice(0)) receipt(false);
      else this.#ping();
    });
  }
}
