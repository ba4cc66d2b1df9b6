/** The clock of a test engine, which advances only when the test moves it. */
import { firstOccurrence, timerOf } from '@grevy/bpmn';

export class VirtualClock {
  constructor(
    private epochMs: number,
    private readonly zone: string,
  ) {}

  /** Returns the current time in epoch milliseconds. */
  now(): number {
    return this.epochMs;
  }

  moveTo(epochMs: number): void {
    this.epochMs = epochMs;
  }

  /**
   * Returns the time after a duration, which is milliseconds or ISO 8601 such as `PT15M` or `P1M`. Months and days follow the
   * calendar of the engine's zone.
   * @throws RangeError for an invalid or negative duration
   */
  after(duration: string | number): number {
    const end = typeof duration === 'number' ? this.epochMs + duration : this.#afterText(duration);
    if (!Number.isSafeInteger(end) || end < this.epochMs) {
      throw new RangeError(
        `Expected a duration such as 'P3D' or 'PT15M', or a whole number of milliseconds, but was: ${duration}`,
      );
    }
    return end;
  }

  #afterText(text: string): number {
    const timer = timerOf('duration', text.trim(), text, this.zone);
    return timer.ok ? firstOccurrence(timer.value, this.epochMs, this.zone).dueDateMs : Number.NaN;
  }
}
