/**
 * Decides which failed calls are retried, and when. Spec 02 §5.5 describes what other Zeebe clients do.
 *
 * Invariants: a non-idempotent call is retried only if it was never sent, or if a busy gateway rejected it. The number of
 * attempts and the total time are limited.
 */
import type { Backoff } from './backoff.js';
import { exponentialBackoff } from './backoff.js';
import type { GatewayError } from './gateway-error.js';
import { DEFAULT_RETRY_ATTEMPTS, DEFAULT_RETRY_TOTAL_MS } from './limits.js';
import type { UnaryCalls } from '@grevy/protocol/gateway-messages/client';

export interface RetryPolicy {
  /** The maximum number of attempts, including the first. */
  readonly maxAttempts: number;
  /** No attempt starts later than this after the first, in ms. */
  readonly maxTotalMs: number;
  /** Computes the delay before the next attempt from the previous delay, which is 0 at first. Both are in ms. */
  readonly backoff: Backoff;
}

export const DEFAULT_RETRY_POLICY: RetryPolicy = {
  maxAttempts: DEFAULT_RETRY_ATTEMPTS,
  maxTotalMs: DEFAULT_RETRY_TOTAL_MS,
  backoff: exponentialBackoff,
};

export const NO_RETRIES: RetryPolicy = { maxAttempts: 1, maxTotalMs: 0, backoff: exponentialBackoff };

/** Completes a partial policy from `defaults`. The option `false` turns retries off. */
export function retryPolicy(
  option: Partial<RetryPolicy> | false | undefined,
  defaults: RetryPolicy,
): RetryPolicy {
  if (option === undefined) return defaults;
  return option === false ? NO_RETRIES : { ...defaults, ...option };
}

/** The calls that are safe to repeat, because a repetition changes nothing or is rejected. */
const REPEATABLE_CALLS: ReadonlySet<keyof UnaryCalls> = new Set([
  'Topology',
  'DeployResource',
  'DeleteResource',
  'CancelProcessInstance',
  'AssignProcessInstanceBusinessId',
  'SetVariables',
  'ResolveIncident',
  'EvaluateDecision',
  'CompleteJob',
  // A retried FailJob may fail the job after another worker has activated it. That risk is accepted, because a worker can also
  // lose its job when its lease expires.
  'FailJob',
  'ThrowError',
  'UpdateJobRetries',
  'UpdateJobTimeout',
  'UpdateJobPriority',
]);

/** Whether a request is safe to send twice. Publishing a message is safe if the message has an id, which deduplicates it. */
export function isRepeatable<N extends keyof UnaryCalls>(
  name: N,
  request: UnaryCalls[N]['request'],
): boolean {
  if (name === 'PublishMessage') return 'messageId' in request && Boolean(request.messageId);
  return REPEATABLE_CALLS.has(name);
}

/**
 * Returns how long after the first attempt a repeatable request may be resent, in ms. For a message, this is half its time to
 * live, because the engine deduplicates its id only until it expires.
 */
export function repeatWindowMs<N extends keyof UnaryCalls>(
  name: N,
  request: UnaryCalls[N]['request'],
): number {
  if (name !== 'PublishMessage') return Infinity;
  return 'timeToLive' in request ? Number(request.timeToLive ?? 0) / 2 : 0;
}

/** Whether a retry may succeed and is safe. */
export function isRetryable(error: GatewayError, isRepeatableRequest: boolean): boolean {
  switch (error.code) {
    case 'RESOURCE_EXHAUSTED':
      return !isTooLarge(error) && (!isOfConnection(error) || isRepeatableRequest);
    case 'UNAVAILABLE':
      return error.isUnsent || isRepeatableRequest;
    case 'DEADLINE_EXCEEDED':
      return isRepeatableRequest;
    default:
      return false;
  }
}

/**
 * Whether a failed request to create a process instance may be retried, given that it has an idempotency key. The key prevents
 * duplicates, so it is retried even if its outcome is unknown. It is not retried if it timed out at the gateway while awaiting
 * the instance's result.
 */
export function isKeyedStartRetryable(error: GatewayError): boolean {
  const isWaitOver =
    error.call === 'CreateProcessInstanceWithResult' &&
    error.code === 'DEADLINE_EXCEEDED' &&
    error.description.startsWith('Time out between gateway and broker');
  return error.code === 'ABORTED' || (isRetryable(error, true) && !isWaitOver);
}

/**
 * Whether the error reports a message that exceeds the size limit. It has the code RESOURCE_EXHAUSTED, like the rejection by a
 * busy gateway, but unlike that rejection, the call may have taken effect.
 */
export function isTooLarge({ description }: GatewayError): boolean {
  return /larger than|exceeds maximum size/i.test(description);
}

/**
 * Whether a RESOURCE_EXHAUSTED error comes from a stream reset. The gateway may have processed such a request (gRPC over HTTP/2,
 * "Errors").
 */
function isOfConnection({ description }: GatewayError): boolean {
  return /^Bandwidth exhausted/i.test(description);
}
