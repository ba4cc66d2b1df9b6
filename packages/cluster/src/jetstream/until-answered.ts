/** Retries a JetStream request while a majority is missing, and periodically reports the reason for waiting. */
import type { Runtime } from '@grevy/protocol';
import { messageOf } from '@grevy/protocol/message-of';
import { ClusterError } from '../cluster-error.js';
import { WAITING_LINE_MS } from '../limits.js';

export interface WaitingOptions {
  readonly runtime: Runtime;
  /** Called periodically with the reason for waiting. */
  readonly onWaiting: (reason: string) => void;
  /** Aborts when the caller no longer wants to wait. */
  readonly closed: AbortSignal;
}

const RETRY_MS = 200;

/**
 * Retries an attempt until it succeeds, and periodically logs what it is waiting for.
 * @param what the name of the awaited thing in the log line
 * @param attempt is retried after any error except a `ClusterError`
 * @throws {ClusterError} CLOSED, or the `ClusterError` of an attempt
 */
export async function untilAnswered<T>(
  what: string,
  attempt: () => Promise<T>,
  { runtime, onWaiting, closed }: WaitingOptions,
): Promise<T> {
  let lastLineMs = runtime.monotonicMs();
  while (!closed.aborted) {
    try {
      return await attempt();
    } catch (error) {
      if (error instanceof ClusterError) throw error;
      if (runtime.monotonicMs() - lastLineMs >= WAITING_LINE_MS) {
        lastLineMs = runtime.monotonicMs();
        onWaiting(`Waiting for ${what}: ${messageOf(error)}.`);
      }
    }
    await new Promise<void>((resolve) => runtime.after(RETRY_MS, resolve));
  }
  throw new ClusterError('CLOSED', 'The broker was stopped while it was joining the cluster.');
}
