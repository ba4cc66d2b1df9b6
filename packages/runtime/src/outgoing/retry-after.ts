/** Reads the pause that a server requests before the next attempt, as in the header `Retry-After`. */
import { MAX_REQUESTED_PAUSE_MS } from '../limits.js';

/**
 * Reads the requested pause from `Retry-After`, which has seconds or a date (RFC 9110 §10.2.3), or from the `retry-after-ms`
 * header of OpenAI and Azure.
 */
export function retryAfterMsOf(
  header: (name: string) => string | null | undefined,
  maxMs = MAX_REQUESTED_PAUSE_MS,
): number | undefined {
  const after = header('retry-after') ?? '';
  // The date comes from the server's clock, so it is compared with the server's `Date` header.
  const untilDate = /[a-z]/i.test(after)
    ? Date.parse(after) - (Date.parse(header('date') ?? '') || Date.now())
    : Number.NaN;
  const pauseMs = [Number(header('retry-after-ms')), Number(after) * 1000, untilDate].find((ms) => ms > 0);
  return pauseMs === undefined ? undefined : Math.ceil(Math.min(pauseMs, maxMs));
}

/** Returns how long to wait before a retry: the `retryAfterMs` of the error or of its direct cause, or 0 if neither has one. */
export function requestedPauseMs(error: unknown): number {
  for (const each of error instanceof Error ? [error, error.cause] : []) {
    if (each instanceof Error && 'retryAfterMs' in each && Number(each.retryAfterMs) > 0)
      return Math.min(Number(each.retryAfterMs), MAX_REQUESTED_PAUSE_MS);
  }
  return 0;
}
