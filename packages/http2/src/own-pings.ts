/** The pings that this side has sent, until they are answered or the connection is lost. */
import { PING_BYTES } from './frames.js';

interface PingListener {
  readonly onAnswer: () => void;
  readonly onLost: (() => void) | undefined;
}

export class OwnPings {
  readonly #listeners = new Map<number, PingListener>();
  #last = 0;

  /** Registers a new ping with its callbacks, and returns the payload to send. */
  add(onAnswer: () => void, onLost: (() => void) | undefined): Buffer {
    const payload = Buffer.alloc(PING_BYTES);
    payload.writeUInt32BE((this.#last = (this.#last + 1) >>> 0), 4);
    this.#listeners.set(this.#last, { onAnswer, onLost });
    return payload;
  }

  answered(payload: Buffer): void {
    const number = payload.readUInt32BE(4);
    const listener = this.#listeners.get(number);
    this.#listeners.delete(number);
    listener?.onAnswer();
  }

  lost(): void {
    const listeners = [...this.#listeners.values()];
    this.#listeners.clear();
    for (const { onLost } of listeners) onLost?.();
  }
}
