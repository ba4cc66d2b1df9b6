/** Helpers for the JSON responses of Slack and SendGrid. */
import type { JsonObject } from '@grevy/client';
import type { ConnectorError } from '../errors.js';
import { isJsonObject, parseJson } from '../json.js';
import { rejectedCall } from '../network/failed-call.js';
import type { HttpResponse } from '../network/http-message.js';

/** Returns a response's JSON object, or an empty object if the body is something else, such as a proxy's error page. */
export function jsonBodyOf(response: HttpResponse): JsonObject {
  try {
    const body = parseJson(response.text());
    return isJsonObject(body) ? body : {};
  } catch {
    return {};
  }
}

/** Returns the error for a failure status. The job's next attempt waits as long as a rate limit requests. */
export function statusError(
  provider: string,
  response: HttpResponse,
  reason = response.reason,
): ConnectorError {
  return rejectedCall(`${provider} responded with status ${response.status}: ${reason}`, response, {
    code: String(response.status),
    variables: { response: { body: jsonBodyOf(response) } },
    retryAfterMs: response.retryAfterMs,
  });
}
