/** Advances virtual time, and lets promises settle between the callbacks. */
import { setImmediate as nextLoopTurn } from 'node:timers/promises';
import type { VirtualRuntime } from './virtual-runtime.js';

/** The number of callbacks between two turns of the event loop. A turn is much more expensive than a callback. */
const STEPS_PER_LOOP_TURN = 32;

/**
 * Runs callbacks until the promise has settled.
 * @throws {Error} if no callback is left, or `limitMs` of virtual time have elapsed
 */
export async function drive<T>(runtime: VirtualRuntime, promise: Promise<T>, limitMs = Infinity): Promise<T> {
  let isSettled = false;
  const settled = promise.finally(() => {
    isSettled = true;
  });
  // This prevents an unhandled rejection until `settled` is returned to the caller.
  settled.catch(() => undefined);
  const endMs = runtime.monotonicMs() + limitMs;
  for (let steps = 1; ; steps += 1) {
    // A turn of the event loop lets pending file reads and module loads complete.
    await (steps % STEPS_PER_LOOP_TURN === 0 ? nextLoopTurn() : settleMicrotasks());
    if (isSettled) return settled;
    if (!runtime.runNext(endMs - runtime.monotonicMs())) {
      throw new Error(`Nothing more happens after ${Math.round(runtime.monotonicMs())} ms of virtual time.`);
    }
  }
}

/** Resolves after the pending microtasks have run, without a turn of the event loop. */
function settleMicrotasks(): Promise<void> {
  return new Promise((resolve) => {
    process.nextTick(resolve);
  });
}
