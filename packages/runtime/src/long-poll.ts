/** Waits at a gateway with a series of short requests, so that the wait outlasts proxies, restarts and access tokens (ADR 316). */
import type { Runtime } from '@grevy/protocol';
import { errorReasonOf } from '@grevy/protocol/error-reason';
import { LONG_POLL_GRACE_MS, LONG_POLL_RETRY_MS, MAX_LONG_POLL_HOLD_MS } from './limits.js';
import { sleep } from './sleep.js';

export interface PollTimes {
  /**
   * Returns how long the gateway should keep a request open that is sent now. The value shrinks as the deadline nears, so call
   * this again for each retry.
   */
  readonly holdMs: () => number;
  readonly responseTimeoutMs: number;
}

export interface LongPoll<Result> {
  readonly timeoutMs: number;
  readonly signal?: AbortSignal | undefined;
  send(times: PollTimes): Promise<Result>;
  isEmpty(result: Result): boolean;
  shouldRetry(error: unknown): boolean;
}

/** Resolves to the first non-empty result. At the deadline, it returns the last request's result or throws its error. */
export async function longPoll<Result>(poll: LongPoll<Result>, runtime: Runtime): Promise<Result> {
  const deadlineMs = runtime.monotonicMs() + poll.timeoutMs;
  // The remaining timeout, less the time that the server was asked to hold each request. It ends the loop in tests whose clock
  // does not advance.
  let unusedMs = poll.timeoutMs;
  const timeLeftMs = () => Math.max(0, Math.round(Math.min(unusedMs, deadlineMs - runtime.monotonicMs())));
  let heldMs = 0;
  const holdMs = () => (heldMs = Math.min(timeLeftMs(), MAX_LONG_POLL_HOLD_MS));
  const hasTime = () => timeLeftMs() > 0;
  for (;;) {
    poll.signal?.throwIfAborted();
    try {
      const result = await poll.send({ holdMs, responseTimeoutMs: holdMs() + LONG_POLL_GRACE_MS });
      unusedMs -= heldMs;
      if (!poll.isEmpty(result) || heldMs < MAX_LONG_POLL_HOLD_MS || !hasTime()) return result;
    } catch (error) {
      if (!hasTime() || !poll.shouldRetry(error)) throw error;
      await sleep(
        runtime,
        Math.min(timeLeftMs(), LONG_POLL_RETRY_MS * (0.5 + runtime.random())),
        poll.signal,
      );
    }
  }
}

/**
 * Returns whether an error is worth retrying. An authentication error is retried only if the token expired while the request was
 * waiting. A token that is invalid from the start gives another message, so this cannot loop forever.
 */
export function isTransient({
  code,
  description,
}: {
  readonly code: string;
  readonly description: string;
}): boolean {
  if (code === 'UNAUTHENTICATED') return errorReasonOf(description)?.kind === 'TOKEN_EXPIRED';
  return ['UNAVAILABLE', 'DEADLINE_EXCEEDED', 'RESOURCE_EXHAUSTED'].includes(code);
}
