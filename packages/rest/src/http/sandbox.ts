/**
 * Responses contain what users have supplied, such as a model with an XHTML script, and they share the origin of the pages.
 * A browser that opens one must run nothing in it, and must not guess another type for it.
 */
import type { ServerResponse } from 'node:http';

/**
 * Sets the sandbox headers. It is called for every request before any response, and only the web pages replace the policy
 * (`pages.ts`).
 */
export function sandbox(response: ServerResponse): void {
  response.setHeader('content-security-policy', "sandbox; default-src 'none'");
  response.setHeader('x-content-type-options', 'nosniff');
}
