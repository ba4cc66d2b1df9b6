/**
 * The real clock, timers and randomness. Unlike a server's timers, these keep the process alive, because a call waits for them.
 */
import type { Runtime } from '@grevy/protocol';
import { MAX_TIMER_MS } from './limits.js';

export const PLATFORM_RUNTIME: Runtime = {
  now: () => Date.now(),
  monotonicMs: () => performance.now(),
  after(delayMs, callback) {
    const timer = setTimeout(callback, Math.min(delayMs, MAX_TIMER_MS));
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
    const timer = setTimeout(callback, Math.min(delayMs, MAX_TIMER_MS)).unref();
    return { cancel: () => clearTimeout(timer) };
  },
};
