/** A duration on the command line. */
import { parseDuration } from './duration.js';
import { UsageFailure } from './failure.js';

/** Parses a duration argument into milliseconds. */
export function durationArgument(text: string): number {
  try {
    return parseDuration(text);
  } catch {
    throw new UsageFailure(`Expected a duration such as 500ms, 10s, 5m or 24h, but got "${text}"`);
  }
}
