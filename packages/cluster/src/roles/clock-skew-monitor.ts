/**
 * Says when the clock of another broker is ahead: timers jump when the leader changes.
 *
 * Each looks only for those ahead. What was on its way for long, or waited here, looks older than it is, never newer; and who is
 * behind is told so by the others.
 */
import { MAX_CLOCK_DIFFERENCE_MS } from '../limits.js';

export class ClockSkewMonitor {
  readonly #ahead = new Set<number>();

  constructor(private readonly warn: (message: string) => void) {}

  /** @param itsMs the other's time when it sent the heartbeat; undefined from a version that does not tell */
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
