/** Where errors go that reach no caller, when the application takes none of them: the error output. */
import type { Runtime } from '@grevy/protocol';
import { messageOf } from '@grevy/protocol/message-of';
import { SimilarLines } from '@grevy/runtime/log-rate';
import { errorText } from '@grevy/protocol/error-text';
import { GatewayError } from './gateway-error.js';
import { REPEATED_ERROR_INTERVAL_MS } from './limits.js';
import { BACKGROUND_RUNTIME, PLATFORM_RUNTIME } from './platform-runtime.js';

/**
 * Prints errors, one after the other. What goes on failing without a job, such as the polls of a gateway that is away, is
 * printed again after a minute at the earliest. An error that many jobs have is printed for the first few and then counted.
 * @param context who has them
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
    // The place in the code helps with errors of handlers.
    const isOfHandler = job !== undefined && error instanceof Error && !(error instanceof GatewayError);
    const place = [context, job === undefined ? undefined : `job ${job.key}`].filter(
      (part) => part !== undefined,
    );
    const line = [`@grevy/client`, ...place, isOfHandler ? errorText(error) : message].join(': ');
    lines.offer(message, (note) => console.error(line + note));
  };
}
