/** How long a job waits before its next attempt when the provider is overloaded or limits the rate (spec 34 §6.9). */
import type { ConnectorContext } from '../../connector.js';
import { extensionOf } from '../../gateway/deployed-model.js';
import { FIRST_MODEL_BACKOFF_MS, MAX_MODEL_BACKOFF_MS } from '../../limits.js';
import type { HttpResponse } from '../../network/http-message.js';

/** The HTTP statuses of a busy provider. 529 is Anthropic's status for an overloaded API. */
const BUSY: ReadonlySet<number> = new Set([429, 503, 529]);
const DEFAULT_RETRIES = 3;
const GROWTH = 4;
/** The random share of a backoff, so that jobs that were rejected together retry at different times. */
const JITTER = 0.25;

/** Returns the backoff after a response, or undefined if the response gives no reason to wait. */
export function backoffMsAfter(response: HttpResponse, context: ConnectorContext): number | undefined {
  return response.retryAfterMs ?? (BUSY.has(response.status) ? Math.ceil(growingMs(context)) : undefined);
}

/**
 * Returns a backoff that grows with each attempt. A job has no attempt counter, so the number of used retries is taken instead.
 */
function growingMs({ element, job }: ConnectorContext): number {
  const retries = Number(extensionOf(element.xml, 'taskDefinition')?.attribute('retries')) || DEFAULT_RETRIES;
  const pauseMs = FIRST_MODEL_BACKOFF_MS * GROWTH ** Math.max(0, retries - job.retries);
  return Math.min(pauseMs, MAX_MODEL_BACKOFF_MS) * (1 + JITTER * Math.random());
}
