/**
 * The real clock, timers and randomness. Unlike a server's timers, these keep the process alive, because a call waits for them.
 */
import type { Runtime } from '@grevy/protocol';
import { MAX_TIMER_MS } from './limits.js';

export const PLATFORM_RUNTIME: Runtime = {
  now: () => Date.now(),
  monotonicMs: () => performance.now(),
  after(delayMs, callback) {
    const timer = setTimeout(callback, timerDelay(delayMs));
    return { cancel: () => clearTimeout(timer) };
  },
  defer(callback) {
    setImmediate(callback);
  },
  random: () => Math.random(),
};

/** A runtime whose timers do not keep the process alive after the client has been closed. */
export const BACKGROUND_RUNTIME: Runtime = {
  ...PLATFORM_RUNTIME,
  after(delayMs, callback) {
    const timer = setTimeout(callback, timerDelay(delayMs)).unref();
    return { cancel: () => clearTimeout(timer) };
  },
};

/** Limits a delay to those that a timer takes. With any other, Node.js prints a warning and fires at once. */
export function timerDelay(delayMs: number): number {
  return Math.max(0, Math.min(delayMs, MAX_TIMER_MS));
}
