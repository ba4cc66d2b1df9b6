/**
 * The interface to clocks, timers and randomness. `@grevy/runtime` has a real and a virtual implementation, and no other code
 * reads a clock or sets a timer.
 */

export interface Timer {
  cancel(): void;
}

export interface Runtime {
  /** Wall time in epoch milliseconds. It may jump, and an operator may move it: never measure a duration with it. */
  now(): number;
  /**
   * Returns the milliseconds since an arbitrary origin, with fractions. This clock never goes back, so use it for durations and
   * deadlines.
   */
  monotonicMs(): number;
  /** Calls the callback once after the delay, unless the timer is cancelled. The timer does not keep the process alive. */
  after(delayMs: number, callback: () => void): Timer;
  /** Calls the callback as soon as the currently running code has finished. */
  defer(callback: () => void): void;
  /** Returns a random number that is at least 0 and less than 1. */
  random(): number;
}
