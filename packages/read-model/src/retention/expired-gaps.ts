/**
 * Drops the gaps in the history that no longer matter, because retention would already have removed everything that is missing.
 */
import type { Progress } from '../progress.js';
import type { Retention } from './remove-expired.js';

export function withoutExpiredGaps(
  progress: Progress,
  { afterEndMs, ofProcess }: Retention,
  wallClockMs: number,
): Progress {
  if (progress.gaps === undefined) return progress;
  const longestMs = Math.max(...[afterEndMs, ...Object.values(ofProcess)].map((ms) => ms ?? Infinity));
  // Use the later of the two clocks, because retention follows the engine's clock, which a test may have moved ahead.
  const nowMs = Math.max(wallClockMs, progress.recordTimeMs);
  return { ...progress, gaps: progress.gaps.filter(({ untilMs }) => untilMs + longestMs > nowMs) };
}
