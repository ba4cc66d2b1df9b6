/** Prints errors that reach no caller to stderr, for applications that set no `onError`. */
import type { Runtime } from '@grevy/protocol';
import { messageOf } from '@grevy/protocol/message-of';
import { SimilarLines } from '@grevy/runtime/log-rate';
import { errorText } from '@grevy/protocol/error-text';
import { GatewayError } from './gateway-error.js';
import { REPEATED_ERROR_INTERVAL_MS } from './limits.js';
import { BACKGROUND_RUNTIME, PLATFORM_RUNTIME } from './platform-runtime.js';

/**
 * Returns a function that prints errors. A repeated error without a job, such as a failing poll, is printed at most once a
 * minute. An error that many jobs share is printed for the first few jobs and then counted.
 * @param context names the source of the errors in each line
 */
export function errorOutput(
  runtime: Runtime,
  context?: string,
): (error: unknown, job?: { readonly key: string }) => void {
  const lines = new SimilarLines(runtime === PLATFORM_RUNTIME ? BACKGROUND_RUNTIME : runtime);
  let last = '';
  let lastMs = -Infinity;
  return (error, job) => {
    const message = errorText(error instanceof Error ? messageOf(error) : error);
    const nowMs = runtime.monotonicMs();
    if (job === undefined) {
      if (message === last && nowMs - lastMs < REPEATED_ERROR_INTERVAL_MS) return;
      last = message;
      lastMs = nowMs;
    }
    // A handler's error is printed with its stack trace, which helps to find the cause.
    const isOfHandler = job !== undefined && error instanceof Error && !(error instanceof GatewayError);
    const place = [context, job === undefined ? undefined : `job ${job.key}`].filter(
      (part) => part !== undefined,
    );
    const line = [`@grevy/client`, ...place, isOfHandler ? errorText(error) : message].join(': ');
    lines.offer(message, (note) => console.error(line + note));
  };
}
