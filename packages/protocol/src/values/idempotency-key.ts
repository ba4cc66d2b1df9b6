/**
 * IDEMPOTENCY_KEY (ADR 120): a partition remembers a request that started a process instance for a limited time, so that
 * repeating the request starts no second instance.
 */
import { NO_KEY } from '../key.js';
import type { Infer } from '../schema/description.js';
import { command, event } from '../schema/intents.js';
import { object } from '../schema/object.js';

export const idempotencyKey = object((field) => ({
  /** The hash that identifies the start request within its tenant and process. It is opaque to the engine. */
  idempotencyHash: field.string(''),
  /**
   * A hash of the start request. A start with the same `idempotencyHash` counts as a repetition only if this hash matches too.
   */
  requestHash: field.string(''),
  tenantId: field.identifier(''),
  bpmnProcessId: field.identifier(''),
  processDefinitionKey: field.key(NO_KEY),
  version: field.int(-1),
  processInstanceKey: field.key(NO_KEY),
  /** The time at which the idempotency key expires, in epoch milliseconds. */
  deadline: field.long(0),
  /** The only field of RELEASE and RELEASED: the record keys of TAKEN events whose deadlines have passed. */
  expiredKeys: field.keys(),
}));
export type IdempotencyKeyValue = Infer<typeof idempotencyKey>;

export const idempotencyKeyIntents = {
  TAKEN: event(0),
  RELEASE: command(1),
  RELEASED: event(2),
} as const;
