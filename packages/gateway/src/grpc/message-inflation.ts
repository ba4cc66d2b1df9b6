/**
 * Unpacks compressed requests, a few at a time: 10,000 small requests that each unpack to the largest allowed size must
 * not be in memory at once.
 */
import { gunzip } from 'node:zlib';
import { compacted } from '@grevy/runtime/memory';
import { compressedMessageInvalid, inflatedMessageTooLarge } from '../errors.js';
import { MAX_CONCURRENT_INFLATIONS } from '../limits.js';
import type { ServerCall } from './transport.js';

export class MessageInflation {
  #running = 0;
  /** Each starts one inflation; in the order in which they came. */
  readonly #waiting = new Set<() => void>();

  /**
   * The message that was packed; undefined if the call is cancelled before its turn, which frees the message at once.
   * Rejects with a `GrpcError`: RESOURCE_EXHAUSTED if it is too large, INTERNAL if it is damaged.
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
