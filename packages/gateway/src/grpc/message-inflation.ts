/**
 * Decompresses requests a few at a time, so that thousands of small requests that each expand to the maximum size cannot exhaust
 * memory.
 */
import { gunzip } from 'node:zlib';
import { compacted } from '@grevy/runtime/memory';
import { compressedMessageInvalid, inflatedMessageTooLarge } from '../errors.js';
import { MAX_CONCURRENT_INFLATIONS } from '../limits.js';
import type { ServerCall } from './transport.js';

export class MessageInflation {
  #running = 0;
  /** The functions that start the waiting decompressions, in arrival order. */
  readonly #waiting = new Set<() => void>();

  /**
   * Decompresses a message. Resolves to undefined if the call is cancelled while it waits in the queue. Rejects with
   * RESOURCE_EXHAUSTED if the result is too large, and with INTERNAL if the data is corrupt.
   */
  inflate(message: Buffer, maxBytes: number, call: ServerCall): Promise<Buffer | undefined> {
    const packed = compacted(message);
    return new Promise((resolve, reject) => {
      const start = (): void => {
        this.#running += 1;
        gunzip(packed, { maxOutputLength: maxBytes }, (error, inflated) => {
          this.#running -= 1;
          this.#startNext();
          if (error === null) resolve(inflated);
          else reject(isTooLarge(error) ? inflatedMessageTooLarge(maxBytes) : compressedMessageInvalid());
        });
      };
      this.#waiting.add(start);
      call.onCancelled(() => {
        if (this.#waiting.delete(start)) resolve(undefined);
      });
      this.#startNext();
    });
  }

  #startNext(): void {
    const [next] = this.#waiting;
    if (next === undefined || this.#running >= MAX_CONCURRENT_INFLATIONS) return;
    this.#waiting.delete(next);
    next();
  }
}

function isTooLarge(error: Error): boolean {
  return 'code' in error && error.code === 'ERR_BUFFER_TOO_LARGE';
}
