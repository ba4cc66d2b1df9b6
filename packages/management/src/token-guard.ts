/** Requires the management token for every request, except those of probes and scrapers (ADR 156). */
import { createHash, timingSafeEqual } from 'node:crypto';
import type { IncomingMessage } from 'node:http';
import { type Endpoint, type ManagementResponse, problem } from './endpoint.js';

const BEARER = /^bearer +(\S+)$/i;

/** The response for a request that may not reach the endpoint; undefined if it may. */
export function rejectionOfToken(
  { headers }: IncomingMessage,
  endpoint: Endpoint | undefined,
  token: string | undefined,
): ManagementResponse | undefined {
  if (token === undefined || endpoint?.isMonitoring === true) return undefined;
  const [, given] = BEARER.exec(headers.authorization ?? '') ?? [];
  if (given !== undefined && timingSafeEqual(digestOf(given), digestOf(token))) return undefined;
  const message =
    `The management token is ${given === undefined ? 'missing' : 'wrong'}. ` +
    "Send it in the header 'Authorization: Bearer TOKEN', or set GREVY_MANAGEMENT_TOKEN for the command line.";
  return problem(401, message);
}

/** Hashes a token. Digests have equal lengths, so the time of their comparison does not reveal the token's length. */
function digestOf(text: string): Buffer {
  return createHash('sha256').update(text).digest();
}
