/**
 * Confirms that a client has received a message by sending a ping after it, which the client acknowledges only after reading
 * everything before it (RFC 9113 §6.7). Each connection has at most one ping in flight, and messages sent meanwhile share the
 * next. A message counts as lost if the client cancels its call before the next acknowledgement arrives.
 */
import { getOrCreate } from '@grevy/protocol';
import type { CallConnection } from '../grpc/call-stream.js';

/**
 * Called with true when the client has received everything sent so far, or with false if the call or the connection ended first.
 */
type Receipt = (isReceived: boolean) => void;

/** A call on which a message was sent. */
export interface ReceivingCall {
  /** Whether the client has cancelled the call. */
  readonly isLeft: boolean;
}

interface Awaited {
  readonly call: ReceivingCall;
  readonly receipt: Receipt;
  /** Whether the client discarded the message by cancelling the call. Undefined until the next ping acknowledgement arrives. */
  isThrownAway: boolean | undefined;
}

export class Receipts {
  readonly #connections = new WeakMap<CallConnection, ConnectionReceipts>();

  /** Requests a receipt for everything sent so far. Call it after the bytes have been written to the connection. */
  ask(connection: CallConnection, call: ReceivingCall, receipt: Receipt): void {
    if (connection.isOver) {
      receipt(false);
      return;
    }
    const receipts = getOrCreate(this.#connections, connection, () => new ConnectionReceipts(connection));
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
