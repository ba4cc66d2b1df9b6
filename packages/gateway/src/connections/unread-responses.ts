/**
 * Limits the memory of responses that clients have not read yet. When the total exceeds the limit, the connection with the most
 * unread bytes is closed.
 * Invariant: `#bytes` is the sum over the calls in `#unread`, which holds exactly the calls with unread bytes.
 */
import { ErrorCode } from '@grevy/http2';
import type { Runtime } from '@grevy/protocol';
import type { CallConnection } from '../grpc/call-stream.js';
import type { Logger } from '../logger.js';
import { RefusalLog } from '../refusal-log.js';
import { NOWHERE, Roster } from './roster.js';

/** Counts the bytes that one call has sent and that its connection has not accepted yet. */
export interface UnreadOfCall {
  readonly bytes: number;
  sent(bytes: number): void;
  taken(bytes: number): void;
  /** Stops counting the call's bytes, because the call has ended. */
  end(): void;
}

export class UnreadResponses {
  #bytes = 0;
  readonly #unread = new Roster<CallMeter>();
  readonly #cut: RefusalLog;

  constructor(
    private readonly maxBytes: number,
    logger: Logger,
    private readonly runtime: Runtime,
  ) {
    this.#cut = new RefusalLog(
      logger,
      'A connection was cut: its client does not read the responses',
      runtime,
    );
  }

  ofCall(connection: CallConnection): UnreadOfCall {
    return new CallMeter(connection, this.#changed);
  }

  readonly #changed = (meter: CallMeter, change: number): void => {
    this.#bytes += change;
    if (meter.bytes === 0) this.#unread.leave(meter.place, meter);
    else if (meter.bytes === change) meter.place = this.#unread.enter(meter);
    if (change > 0 && this.#bytes > this.maxBytes) this.#cutSlowest();
  };

  #cutSlowest(): void {
    const bytesByConnection = new Map<CallConnection, number>();
    for (const { connection, bytes } of this.#unread) {
      bytesByConnection.set(connection, (bytesByConnection.get(connection) ?? 0) + bytes);
    }
    const [slowest] = [...bytesByConnection].sort(([, a], [, b]) => b - a);
    if (slowest === undefined) return;
    const [connection, unreadBytes] = slowest;
    this.#cut.refused({ peer: connection.peer, unreadBytes });
    for (const call of this.#unread) if (call.connection === connection) call.end();
    // Close the connection later, because this runs in the middle of writing a response.
    this.runtime.defer(() => connection.leave(ErrorCode.ENHANCE_YOUR_CALM));
  }
}

class CallMeter implements UnreadOfCall {
  bytes = 0;
  /** The call's index in the list of the calls that have unread bytes. */
  place = NOWHERE;
  #ended = false;

  constructor(
    readonly connection: CallConnection,
    private readonly changed: (meter: CallMeter, change: number) => void,
  ) {}

  sent(bytes: number): void {
    this.#change(bytes);
  }

  taken(bytes: number): void {
    this.#change(-bytes);
  }

  end(): void {
    this.#change(-this.bytes);
    this.#ended = true;
  }

  #change(bytes: number): void {
    if (this.#ended || bytes === 0) return;
    this.bytes += bytes;
    this.changed(this, bytes);
  }
}
