/**
 * The `Idempotency-Key` header of a request that starts a process instance, over HTTP and gRPC (spec 30 §7.5). The IETF draft
 * puts the key in double quotes (RFC 8941), while most programs send it without quotes. Both forms name the same key.
 */
import { MAX_IDEMPOTENCY_KEY_LENGTH } from './limits.js';

export const IDEMPOTENCY_HEADER = 'idempotency-key';

/**
 * The gRPC trailer with which a gateway announces that it supports idempotency keys. It is sent with the `Topology` response.
 * Zeebe's gateway ignores the keys.
 */
export const IDEMPOTENCY_TRAILER = 'grevy-idempotency-keys';

/**
 * The gRPC trailer that tells a client that no new instance was created, because an earlier request had the same idempotency key.
 */
export const REPETITION_TRAILER = 'grevy-repeated-start';

const PRINTABLE = /^[ -~]+$/;
const QUOTED = /^"((?:[^"\\]|\\["\\])*)"$/;
/** Matches a key without quotes. Commas are excluded, because HTTP joins the values of a repeated header with commas. */
const BARE = /^(?! )[^",]*(?<! )$/;

export const IDEMPOTENCY_KEY_RULE = `1 to ${MAX_IDEMPOTENCY_KEY_LENGTH} printable ASCII characters`;

export function isIdempotencyKey(key: string): boolean {
  return key.length <= MAX_IDEMPOTENCY_KEY_LENGTH && PRINTABLE.test(key);
}

export function idempotencyHeaderOf(key: string): string {
  return BARE.test(key) ? key : `"${key.replace(/["\\]/g, '\\$&')}"`;
}

/** Returns the key in a header, or undefined unless the header has exactly one valid key. */
export function idempotencyKeyIn(header: string): string | undefined {
  const key = BARE.test(header) ? header : QUOTED.exec(header)?.[1]?.replace(/\\(.)/g, '$1');
  return key !== undefined && isIdempotencyKey(key) ? key : undefined;
}

/**
 * Marks a topology as coming from a gateway that accepts idempotency keys. The mark is not enumerable, so the topology still
 * prints and compares like the protocol's message.
 */
export function markAcceptsIdempotencyKeys<Topology extends object>(topology: Topology): Topology {
  return Object.defineProperty(topology, 'acceptsIdempotencyKeys', { value: true });
}

export function acceptsIdempotencyKeys(topology: object): boolean {
  return 'acceptsIdempotencyKeys' in topology;
}

/**
 * Marks a response as the answer to a start request that has repeated an idempotency key. The mark is not enumerable, so the
 * response still equals the original response.
 */
export function markRepetition<Response extends object>(response: Response): Response {
  return Object.defineProperty(response, 'isRepetition', { value: true });
}

export function isRepetition(response: object): boolean {
  return 'isRepetition' in response;
}
