/** Retries one request of a long transfer, so that an election or a slow link delays the transfer instead of ending it. */
import type { Runtime } from '@grevy/protocol';
import { sleep } from '@grevy/runtime';
import { TRANSFER_REQUEST_TIMEOUT_MS, TRANSFER_RETRY_MS, TRANSFER_SILENCE_MS } from '../limits.js';
import { jetStreamLimit } from '../nats/nats-limits.js';
import { untilCancelled } from '../until-cancelled.js';
import { JetStreamError } from './jetstream-api.js';

/**
 * Retries a request until it succeeds. Each attempt gets a longer timeout, because a link may be too slow for the first timeout.
 * @throws the last error after `TRANSFER_SILENCE_MS`, and at once when a limit of NATS is reached or `stopped` aborts
 */
export async function despiteSilence<Result>(
  runtime: Runtime,
  stopped: AbortSignal | undefined,
  request: (timeoutMs: number) => Promise<Result>,
): Promise<Result> {
  const sinceMs = runtime.monotonicMs();
  const silenceMs = (): number => Math.round(runtime.monotonicMs() - sinceMs);
  for (;;) {
    stopped?.throwIfAborted();
    try {
      return await untilCancelled(request(TRANSFER_REQUEST_TIMEOUT_MS + silenceMs()), stopped);
    } catch (error) {
      // An error that reports an exceeded JetStream limit is not retried. Status 429 is an exception, because it only means that
      // a buffer is temporarily full.
      const isLimit =
        error instanceof JetStreamError && error.status !== 429 && jetStreamLimit(error.code) !== undefined;
      if (isLimit || silenceMs() >= TRANSFER_SILENCE_MS) throw error;
    }
    await sleep(runtime, TRANSFER_RETRY_MS, stopped);
  }
}
