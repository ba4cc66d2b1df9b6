/** Retries work on streams while a stream has no leader, as after the restart of a broker's `nats-server`. */
import type { Runtime } from '@grevy/protocol';
import { sleep } from '@grevy/runtime';
import { errors } from '@nats-io/transport-node';
import { TRANSFER_RETRY_MS, TRANSFER_SILENCE_MS } from '../limits.js';
import { JetStreamError } from './jetstream-api.js';

const TEMPORARILY_UNAVAILABLE = 10008;

/**
 * Runs `work`, and retries it while a stream has no leader.
 * @param work must continue where an earlier attempt has ended
 * @throws the last error if there is still no leader `TRANSFER_SILENCE_MS` after the first error, and any other error at once
 */
export async function despiteElections<Result>(
  runtime: Runtime,
  work: () => Promise<Result>,
): Promise<Result> {
  for (let deadlineMs: number | undefined; ;) {
    try {
      return await work();
    } catch (error) {
      deadlineMs ??= runtime.monotonicMs() + TRANSFER_SILENCE_MS;
      if (!isWithoutLeader(error) || runtime.monotonicMs() >= deadlineMs) throw error;
    }
    await sleep(runtime, TRANSFER_RETRY_MS);
  }
}

/**
 * Whether an error means that the stream has no leader. Until the replicas notice that their leader is gone, a request times out
 * or has no responder.
 */
function isWithoutLeader(error: unknown): boolean {
  return (
    (error instanceof JetStreamError && error.code === TEMPORARILY_UNAVAILABLE) ||
    error instanceof errors.TimeoutError ||
    (error instanceof errors.RequestError && error.isNoResponders())
  );
}
