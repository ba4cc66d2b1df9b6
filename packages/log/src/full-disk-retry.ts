/**
 * Retries the writes of a log while the disk is full. No waiting append is acknowledged meanwhile, so the log and the state built
 * on it continue unchanged once there is space again (ADR 22).
 */
import type { Runtime } from '@grevy/protocol';
import { withTimeout } from '@grevy/runtime';
import { FULL_DISK_RETRY_MS } from './limits.js';
import { isDiskFull } from './log-error.js';

export interface FullDiskListener {
  /** Called once when a write begins to wait. */
  full(error: unknown): void;
  /** Called when the waiting write has succeeded. */
  recovered(): void;
}

export class FullDiskRetry {
  #listener: FullDiskListener | undefined;
  #endPause: (() => void) | undefined;

  constructor(private readonly runtime: Pick<Runtime, 'after'>) {}

  enable(listener: FullDiskListener): void {
    this.#listener = listener;
  }

  /** Stops retrying. A write that is currently waiting gets one last attempt. */
  disable(): void {
    this.#listener = undefined;
    this.#endPause?.();
  }

  /** Runs a write, and retries it while the disk is full if retries are enabled. `write` must be idempotent. */
  async run(write: () => Promise<void>): Promise<void> {
    for (let hasWaited = false; ; hasWaited = true) {
      try {
        await write();
        if (hasWaited) this.#listener?.recovered();
        return;
      } catch (error) {
        if (this.#listener === undefined || !isDiskFull(error)) throw error;
        if (!hasWaited) this.#listener.full(error);
      }
      const disabled = new Promise<void>((resolve) => (this.#endPause = resolve));
      await withTimeout(disabled, this.runtime, FULL_DISK_RETRY_MS);
    }
  }
}
