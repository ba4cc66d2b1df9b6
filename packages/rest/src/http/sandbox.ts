/**
 * Keeps browsers from running the content of API responses. A response may contain user content, such as a model with an XHTML
 * script, and has the same origin as the web pages. A browser must therefore neither run scripts in it nor guess its type.
 */
import type { ServerResponse } from 'node:http';

/**
 * Sets the headers that stop a browser from running scripts in a response. It is called for every request. Only the web pages
 * replace this content security policy with their own (`pages.ts`).
 */
export function sandbox(response: ServerResponse): void {
  response.setHeader('content-security-policy', "sandbox; default-src 'none'");
  response.setHeader('x-content-type-options', 'nosniff');
}
