/** Exponential backoff for requests to a stream. It also tracks how long the stream has reported something as missing. */
import type { Runtime } from '@grevy/protocol';
import { backoffMs } from '@grevy/protocol/backoff';
import { sleep } from '@grevy/runtime';
import { MAX_RETRY_MS, MIN_RETRY_MS } from '../limits.js';

export class Backoff {
  #retries = 0;
  #missingSince: number | undefined;

  constructor(private readonly runtime: Runtime) {}

  /**
   * Records that the stream did not respond. That is no evidence that data is missing, so the period that `isMissingFor` measures
   * starts again.
   */
  hadNoAnswer(): void {
    this.#missingSince = undefined;
  }

  /** Records that the stream reported something as missing. Returns whether it has done so continuously for `durationMs`. */
  isMissingFor(durationMs: number): boolean {
    this.#missingSince ??= this.runtime.monotonicMs();
    return this.runtime.monotonicMs() - this.#missingSince >= durationMs;
  }

  async pause(): Promise<void> {
    await sleep(this.runtime, backoffMs(this.#retries++, MIN_RETRY_MS, MAX_RETRY_MS));
  }
}
