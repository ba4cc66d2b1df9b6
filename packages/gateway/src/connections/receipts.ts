/**
 * Whether a client has what was sent to it. Its side of the connection answers a ping only when it has read all that was
 * sent before (RFC 9113 §6.7), so one follows what must not get lost.
 *
 * Invariants:
 *  1. One ping at a time for each connection; what is sent meanwhile shares the next one.
 *  2. A client that cancels a call before it answers the ping in flight has thrown away what was on its way: it had not read
 *     as far as that ping. One that cancels later may have read it, and is taken to have.
 */
import type { CallConnection } from '../grpc/call-stream.js';

/** Hears whether everything that was sent until now has arrived; false when the call or the connection ended before. */
type Receipt = (isReceived: boolean) => void;

/** The call that something was sent on. */
export interface ReceivingCall {
  /** Whether the client has cancelled it. */
  readonly isLeft: boolean;
}

interface Awaited {
  readonly call: ReceivingCall;
  readonly receipt: Receipt;
  /** Known with the first answer to a ping after it was sent. */
  isThrownAway: boolean | undefined;
}

export class Receipts {
  readonly #connections = new WeakMap<CallConnection, ConnectionReceipts>();

  /** To be called when the bytes have left. */
  ask(connection: CallConnection, call: ReceivingCall, receipt: Receipt): void {
    if (connection.isOver) {
      receipt(false);
      return;
    }
    let receipts = this.#connections.get(connection);
    if (receipts === undefined) {
      receipts = new ConnectionReceipts(connection);
      this.#connections.set(connection, receipts);
    }
    receipts.ask({ call, receipt, isThrownAway: undefined });
  }
}

class ConnectionReceipts {
  #waiting: Awaited[] = [];
  #isPinging = false;

  constructor(private readonly connection: CallConnection) {}

  ask(awaited: Awaited): void {
    this.#waiting.push(awaited);
    if (!this.#isPinging) this.#ping();
  }

  #ping(): void {
    const asked = this.#waiting;
    this.#waiting = [];
    this.#isPinging = true;
    this.connection.ping((isAnswered) => {
      this.#isPinging = false;
      for (const { call, receipt, isThrownAway = call.isLeft } of asked) receipt(isAnswered && !isThrownAway);
      for (const awaited of this.#waiting) awaited.isThrownAway = awaited.call.isLeft;
      if (this.#waiting.length === 0) return;
      if (this.connection.isOver) for (const { receipt } of this.#waiting.splice(0)) receipt(false);
      else this.#ping();
    });
  }
}
