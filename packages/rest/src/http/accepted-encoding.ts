/** Decides whether a client accepts compressed responses. */
import type { IncomingMessage } from 'node:http';

export function acceptsGzip({ headers }: IncomingMessage): boolean {
  return /\bgzip\b(?!\s*;\s*q=0(\.0*)?\s*(,|$))/i.test(headers['accept-encoding'] ?? '');
}
