/** A guard decides whether a caller may use a webhook. */
import { createHash, timingSafeEqual } from 'node:crypto';
import type { WebhookRequest } from './webhook-request.js';

export interface Guard {
  /**
   * Checks a request.
   * @throws WebhookRejection if the caller may not use the webhook
   */
  check(request: WebhookRequest): Promise<void> | void;
  /** Whether the check has to parse the body. Such a guard runs after the others. */
  readonly parsesBody?: boolean;
  /** The names of the headers that carry the caller's credentials or signature. They are not stored in process variables. */
  readonly headers?: readonly string[];
  /** A credential that may occur anywhere in the request, and that must not be stored in process variables. */
  readonly credential?: string;
  /** A warning that is logged when the webhook starts. */
  readonly warning?: string;
}

/** Compares two values in constant time, so that timing reveals neither their content nor their length. */
export function equalsInConstantTime(one: string | Buffer, other: string | Buffer): boolean {
  const digest = (value: string | Buffer): Buffer => createHash('sha256').update(value).digest();
  return timingSafeEqual(digest(one), digest(other));
}
