/**
 * Warns when the clock of another broker is ahead, because timers then jump when the leader changes.
 *
 * Each broker checks only for clocks that are ahead, because a delayed heartbeat can look older than it is but never newer. A
 * broker whose clock is behind sees the other clocks as ahead, and logs the warning itself.
 */
import { MAX_CLOCK_DIFFERENCE_MS } from '../limits.js';

export class ClockSkewMonitor {
  readonly #ahead = new Set<number>();

  constructor(private readonly warn: (message: string) => void) {}

  /**
   * Compares the time in another broker's heartbeat with this broker's clock.
   * @param itsMs the other broker's time when it sent the heartbeat; undefined if its version does not send the time
   */
  heard(nodeId: number, itsMs: number | undefined, ownMs: number): void {
    if (itsMs === undefined) return;
    const aheadMs = itsMs - ownMs;
    if (aheadMs <= MAX_CLOCK_DIFFERENCE_MS) {
      this.#ahead.delete(nodeId);
      return;
    }
    if (this.#ahead.has(nodeId)) return;
    this.#ahead.add(nodeId);
    this.warn(
      `The clock of broker ${nodeId} is ${(aheadMs / 1000).toFixed(1)} s ahead of this one's: timers will jump when a leader changes.`,
    );
  }
}
