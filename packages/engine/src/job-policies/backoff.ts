/** Computes the backoff from a policy or the settings for a job failure that specifies none (spec 38 §2). */
import type { JobValue, Key } from '@grevy/protocol';
import type { Processing } from '../kernel/processing.js';

const JITTER = 1.2;
/**
 * The factor that derives a backoff's jitter from a job key. The fractional parts of its multiples spread evenly, even for evenly
 * spaced keys.
 */
const GOLDEN_RATIO = 0.618_033_988_749_895;

/**
 * Returns the backoff for a failed job. Clients cannot distinguish a backoff of 0 from none, so both get the configured backoff.
 */
export function backoffOfFailure({ state, environment }: Processing, key: Key, failure: JobValue): number {
  const { retries, retryBackoff } = failure;
  if (retryBackoff > 0 || retries <= 0) return retryBackoff;
  const { value, policyState } = state.jobs.getOrThrow(key);
  const policy = state.jobPolicies.governing(value).find(({ initialBackoffMs }) => initialBackoffMs > 0);
  const backoff = policy ?? environment.defaultJobBackoff;
  if (backoff === undefined) return retryBackoff;
  const { initialBackoffMs, backoffFactorPercent, maxBackoffMs } = backoff;
  const factor = backoffFactorPercent / 100;
  const jitterShare = ((key % 2 ** 31) * GOLDEN_RATIO) % 1;
  // A job's failures are counted only if a job policy applies. Otherwise the next backoff is computed from the job's previous
  // backoff, after removing the jitter from it.
  const nominalMs =
    policy === undefined
      ? Math.max(initialBackoffMs, (factor * value.retryBackoff) / (1 + (JITTER - 1) * jitterShare))
      : initialBackoffMs * factor ** policyState.failures;
  // Jitter normally lengthens the delay. At the maximum backoff it shortens the delay instead, so that jobs do not all retry
  // after the same time.
  const longestMs = Math.min(nominalMs * JITTER, maxBackoffMs);
  const shortestMs = Math.max(longestMs / JITTER, initialBackoffMs);
  return Math.round(shortestMs + (longestMs - shortestMs) * jitterShare);
}
