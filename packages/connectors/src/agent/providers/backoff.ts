/** How long a job waits before its next attempt when the provider is overloaded or limits the rate (spec 34 §6.9). */
import type { ConnectorContext } from '../../connector.js';
import { durationMs } from '../../frame/expressions.js';
import { extensionOf } from '../../gateway/deployed-model.js';
import { FIRST_MODEL_BACKOFF_MS, MAX_MODEL_BACKOFF_MS, MAX_RETRY_AFTER_MS } from '../../limits.js';
import type { HttpResponse } from '../../network/http-message.js';

/** 529 is Anthropic's status for an overloaded API. */
const BUSY: ReadonlySet<number> = new Set([429, 503, 529]);
const DEFAULT_RETRIES = 3;
const GROWTH = 4;
/** Jobs that were turned away together come back at different times. */
const JITTER = 0.25;

/** Never shorter than the element's own backoff; undefined if the response gives no reason to wait. */
export function backoffMsAfter(response: HttpResponse, context: ConnectorContext): number | undefined {
  const pauseMs = requestedMs(response) ?? (BUSY.has(response.status) ? growingMs(context) : undefined);
  if (pauseMs === undefined) return undefined;
  const { retryBackoff = 'PT0S' } = context.headers;
  return Math.ceil(Math.max(Math.min(pauseMs, MAX_RETRY_AFTER_MS), durationMs('retryBackoff', retryBackoff)));
}

/** `Retry-After` has seconds or a date (RFC 9110 §10.2.3). OpenAI and Azure also say it in milliseconds. */
function requestedMs(response: HttpResponse): number | undefined {
  const after = response.header('retry-after') ?? '';
  // The provider's own clock has made the date.
  const now = Date.parse(response.header('date') ?? '') || Date.now();
  const untilDate = /[a-z]/i.test(after) ? Date.parse(after) - now : Number.NaN;
  return [Number(response.header('retry-after-ms')), Number(after) * 1000, untilDate].find((ms) => ms > 0);
}

/** A job does not count its attempts, so the retries that it has used stand for them. */
function growingMs({ element, job }: ConnectorContext): number {
  const retries = Number(extensionOf(element.xml, 'taskDefinition')?.attribute('retries')) || DEFAULT_RETRIES;
  const pauseMs = FIRST_MODEL_BACKOFF_MS * GROWTH ** Math.max(0, retries - job.retries);
  return Math.min(pauseMs, MAX_MODEL_BACKOFF_MS) * (1 + JITTER * Math.random());
}
