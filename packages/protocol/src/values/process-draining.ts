/**
 * PROCESS_DRAINING (spec 36 §8, ADR 119): a deleted process definition still has running instances on a partition. That partition
 * tells all others, so that each of them knows the state of the definition.
 */
import { DEFAULT_TENANT_ID } from '../enums.js';
import type { Infer } from '../schema/description.js';
import { command, event } from '../schema/intents.js';
import { object } from '../schema/object.js';

export const processDraining = object((field) => ({
  processDefinitionKey: field.key(),
  bpmnProcessId: field.identifier(''),
  tenantId: field.identifier(DEFAULT_TENANT_ID),
  /** The partition that has the instances. */
  partitionId: field.int(),
  /** Whether each instance's history is deleted when the instance ends, and the definition's history after the last instance. */
  deletesHistory: field.boolean(false),
}));

export type ProcessDrainingValue = Infer<typeof processDraining>;

export const processDrainingIntents = {
  START: command(0),
  STARTED: event(1),
  END: command(2),
  ENDED: event(3),
} as const;
