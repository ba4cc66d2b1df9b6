/** Exponential backoff for requests to a stream. It also tracks how long the stream has reported something as missing. */
import type { Runtime } from '@grevy/protocol';
import { backoffMs } from '@grevy/protocol/backoff';
import { sleep } from '@grevy/runtime';
import { MAX_RETRY_MS, MIN_RETRY_MS } from '../limits.js';

export class Backoff {
  #retries = 0;
  #missingSince: number | undefined;

  constructor(private readonly runtime: Runtime) {}

  /** The stream did not answer, which says nothing of what it has. */
  hadNoAnswer(): void {
    this.#missingSince = undefined;
  }

  /** The stream says that something is missing. Whether it has said so for the whole time. */
  isMissingFor(durationMs: number): boolean {
    this.#missingSince ??= this.runtime.monotonicMs();
    return this.runtime.monotonicMs() - this.#missingSince >= durationMs;
  }

  async pause(): Promise<void> {
    await sleep(this.runtime, backoffMs(this.#retries++, MIN_RETRY_MS, MAX_RETRY_MS));
  }
}
