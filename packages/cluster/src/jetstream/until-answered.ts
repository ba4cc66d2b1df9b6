/** Goes on asking JetStream while a majority is missing, and says now and then what it waits for. */
import type { Runtime } from '@grevy/protocol';
import { messageOf } from '@grevy/protocol/message-of';
import { ClusterError } from '../cluster-error.js';
import { WAITING_LINE_MS } from '../limits.js';

export interface WaitingOptions {
  readonly runtime: Runtime;
  /** Called now and then with what is missing. */
  readonly onWaiting: (reason: string) => void;
  /** Aborts when it is no longer wanted. */
  readonly closed: AbortSignal;
}

const RETRY_MS = 200;

/**
 * @param what is waited for, in the line that says so
 * @param attempt its `ClusterError`s end the waiting, all others lead to the next attempt
 * @throws {ClusterError} CLOSED, or that of an attempt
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
