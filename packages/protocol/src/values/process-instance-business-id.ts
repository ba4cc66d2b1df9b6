/** PROCESS_INSTANCE_BUSINESS_ID (spec 36 §6): a running process instance gets a business id. The command has the instance's key. */
import { DEFAULT_TENANT_ID } from '../enums.js';
import { NO_KEY } from '../key.js';
import { command, event } from '../schema/intents.js';
import { object } from '../schema/object.js';

export const processInstanceBusinessId = object((field) => ({
  businessId: field.identifier(),
  /** As the next three, only in ASSIGNED. */
  processInstanceKey: field.key(NO_KEY),
  bpmnProcessId: field.identifier(''),
  processDefinitionKey: field.key(NO_KEY),
  tenantId: field.identifier(DEFAULT_TENANT_ID),
}));

export const processInstanceBusinessIdIntents = {
  ASSIGN: command(0),
  /** Its key is higher than those of all jobs, tasks, evaluations and subscriptions that do not have the id (ADR 106). */
  ASSIGNED: event(1),
} as const;
