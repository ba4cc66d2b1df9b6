/** The platform's time, timers and randomness. Unlike those of a server, its timers keep the process alive: a call waits. */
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

/** For timers that must not keep a program alive after it has closed its client. */
export const BACKGROUND_RUNTIME: Runtime = {
  ...PLATFORM_RUNTIME,
  after(delayMs, callback) {
    const timer = setTimeout(callback, Math.min(delayMs, MAX_TIMER_MS)).unref();
    return { cancel: () => clearTimeout(timer) };
  },
};
