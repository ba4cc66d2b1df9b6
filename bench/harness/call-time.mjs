// The elapsed time of a short synchronous call.
import { median } from './statistics.mjs';

const PASSES = 5;

/** The median of several passes, after one that warms up. */
export function microsecondsPerCall(calls, call) {
  const passes = Array.from({ length: PASSES + 1 }, () => {
    const startedAt = performance.now();
    for (let count = 0; count < calls; count += 1) call();
    return ((performance.now() - startedAt) * 1_000) / calls;
  });
  return median(passes.slice(1));
}
