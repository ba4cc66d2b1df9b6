/** Limits the depth of recursion over nested values. */
import { LimitExceeded } from '../failures.js';
import { MAX_VALUE_DEPTH } from '../limits.js';

/** Returns `depth + 1`, and throws if that exceeds the limit, so that recursion over values is bounded. */
export function deeper(depth: number): number {
  if (depth < MAX_VALUE_DEPTH) return depth + 1;
  throw new LimitExceeded(`A value is nested more than ${MAX_VALUE_DEPTH} levels deep`);
}
