/** A recurring pause of fixed length, for periodic work. */
import { passedMs, type Moment } from './moment.js';

export class Period {
  /** @param since the beginning of the first pause */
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
