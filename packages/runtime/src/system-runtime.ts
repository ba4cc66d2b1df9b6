/** The platform's own time, timers and randomness. */
import type { Runtime, Timer } from '@grevy/protocol';

/** The longest delay that Node.js timers support. With a longer delay, they fire immediately. */
const MAX_TIMER_DELAY_MS = 2 ** 31 - 1;

export const SYSTEM_RUNTIME: Runtime = {
  now: () => Date.now(),
  monotonicMs: () => performance.now(),
  after(delayMs, callback): Timer {
    if (delayMs > MAX_TIMER_DELAY_MS) return afterLong(delayMs, callback);
    // A deadline may have passed already, and Node.js prints a warning for a negative delay.
    const timer = setTimeout(callback, Math.max(0, delayMs)).unref();
    return { cancel: () => clearTimeout(timer) };
  },
  defer(callback) {
    setImmediate(callback);
  },
  random: () => Math.random(),
};

function afterLong(delayMs: number, callback: () => void): Timer {
  let timer = SYSTEM_RUNTIME.after(MAX_TIMER_DELAY_MS, () => {
    timer = SYSTEM_RUNTIME.after(delayMs - MAX_TIMER_DELAY_MS, callback);
  });
  return { cancel: () => timer.cancel() };
}
