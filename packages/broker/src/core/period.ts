/** A recurring period of fixed length, which tells when periodic work is due. */
import { passedMs, type Moment } from './moment.js';

export class Period {
  /**
   * Creates the first period.
   * @param since the time at which the first period begins
   */
  constructor(
    private readonly lengthMs: number,
    private since: Moment,
  ) {}

  /** Returns the milliseconds that remain of the current period, or 0 if it is over. */
  restMs(at: Moment): number {
    return Math.max(this.lengthMs - passedMs(this.since, at), 0);
  }

  /** Whether the current period is over. If so, the next one begins. */
  isOver(at: Moment): boolean {
    if (this.restMs(at) > 0) return false;
    this.since = at;
    return true;
  }
}
