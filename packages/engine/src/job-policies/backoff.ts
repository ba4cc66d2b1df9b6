/** The backoff that a policy gives to a failure that names none (spec 38 §2). */
import type { JobValue, Key } from '@grevy/protocol';
import type { EngineState } from '../state/engine-state.js';
import { isUndelivered } from './undelivered.js';

const JITTER = 1.2;
/** Its multiples spread evenly between two integers, also for keys at regular distances. */
const GOLDEN_RATIO = 0.618_033_988_749_895;

/** Clients cannot tell a backoff of 0 from none, so the policy replaces both. */
export function backoffOfFailure(state: EngineState, key: Key, failure: JobValue): number {
  const { retries, retryBackoff } = failure;
  if (!state.jobPolicies.isInUse || retryBackoff > 0 || retries <= 0) return retryBackoff;
  const { value, policyState } = state.jobs.getOrThrow(key);
  const policy = state.jobPolicies.governing(value).find(({ initialBackoffMs }) => initialBackoffMs > 0);
  if (policy === undefined || isUndelivered(value, failure)) return retryBackoff;
  const { initialBackoffMs, backoffFactorPercent, maxBackoffMs } = policy;
  const nominalMs = initialBackoffMs * (backoffFactorPercent / 100) ** policyState.failures;
  // Jitter lengthens the delay. At the maximum it shortens it instead, so that the retries stay spread.
  const longestMs = Math.min(nominalMs * JITTER, maxBackoffMs);
  const shortestMs = Math.max(longestMs / JITTER, initialBackoffMs);
  return Math.round(shortestMs + (longestMs - shortestMs) * (((key % 2 ** 31) * GOLDEN_RATIO) % 1));
}
