/** PROCESS_INSTANCE_BUSINESS_ID (spec 36 §6): a running process instance gets a business id. The command has the instance's key. */
import { DEFAULT_TENANT_ID } from '../enums.js';
import { NO_KEY } from '../key.js';
import { command, event } from '../schema/intents.js';
import { object } from '../schema/object.js';

export const processInstanceBusinessId = object((field) => ({
  businessId: field.identifier(),
  /** This field and the next three are only set in ASSIGNED. */
  processInstanceKey: field.key(NO_KEY),
  bpmnProcessId: field.identifier(''),
  processDefinitionKey: field.key(NO_KEY),
  tenantId: field.identifier(DEFAULT_TENANT_ID),
}));

export const processInstanceBusinessIdIntents = {
  ASSIGN: command(0),
  /**
   * The process instance has been given a business ID. Its existing jobs, user tasks, decision evaluations and subscriptions do
   * not get the ID. They are recognized by having a lower key than this event (ADR 106).
   */
  ASSIGNED: event(1),
} as const;
