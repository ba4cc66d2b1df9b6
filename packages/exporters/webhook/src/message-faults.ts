/**
 * Decides whether a webhook's error response is caused by the message's content, or by the address, the credentials or the
 * receiver.
 */
import { HttpStatusError } from '@grevy/exporter-api';

/**
 * Matches the text of a 400 response that points to a setup problem: a wrong signature, token, host or scheme, or a proxy's HTML
 * page.
 */
const SETUP_REASONS =
  /<html|<!doctype|signature|secret|token|authoriz|authenticat|api.?key|\b(https|tls|ssl|host|hostname|route)\b/i;

export function isMessageFault(error: unknown): error is HttpStatusError {
  if (!(error instanceof HttpStatusError)) return false;
  if (error.status === 400) return !SETUP_REASONS.test(error.reason);
  return error.status === 413 || error.status === 422;
}
