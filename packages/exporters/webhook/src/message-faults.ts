/** Tells a response that rejects what is in a message from one that is about the address, the credentials or the receiver. */
import { HttpStatusError } from '@grevy/exporter-api';

/** Receivers and proxies also answer 400 to a wrong signature, token, host or scheme; a page of HTML is a proxy's. */
const SETUP_REASONS =
  /<html|<!doctype|signature|secret|token|authoriz|authenticat|api.?key|\b(https|tls|ssl|host|hostname|route)\b/i;

export function isMessageFault(error: unknown): error is HttpStatusError {
  if (!(error instanceof HttpStatusError)) return false;
  if (error.status === 400) return !SETUP_REASONS.test(error.reason);
  return error.status === 413 || error.status === 422;
}
