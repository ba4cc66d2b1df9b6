/** IDEMPOTENCY_KEY (ADR 120): a partition remembers a start for a limited time, so that a repetition starts nothing. */
import { NO_KEY } from '../key.js';
import type { Infer } from '../schema/description.js';
import { command, event } from '../schema/intents.js';
import { object } from '../schema/object.js';

export const idempotencyKey = object((field) => ({
  /** Identifies the start within its tenant and process. The engine does not know from what the hash was derived. */
  idempotencyHash: field.string(''),
  /** A start with the same `idempotencyHash` is a repetition only if this hash is the same too. */
  requestHash: field.string(''),
  tenantId: field.identifier(''),
  bpmnProcessId: field.identifier(''),
  processDefinitionKey: field.key(NO_KEY),
  version: field.int(-1),
  processInstanceKey: field.key(NO_KEY),
  /** Epoch milliseconds from which the key is free again. */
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
