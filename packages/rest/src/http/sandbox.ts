/**
 * Responses contain what users have supplied, such as a model with an XHTML script, and they share the origin of the pages.
 * A browser that opens one must run nothing in it, and must not guess another type for it.
 */
import type { ServerResponse } from 'node:http';

/** Called for every request before anything responds. Only the pages replace the policy, with their own (`pages.ts`). */
export function sandbox(response: ServerResponse): void {
  response.setHeader('content-security-policy', "sandbox; default-src 'none'");
  response.setHeader('x-content-type-options', 'nosniff');
}
