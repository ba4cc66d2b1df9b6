/** ESCALATION (spec 03 §8.28): an escalation was thrown. */
import { DEFAULT_TENANT_JSON } from '../enums.js';
import { NO_KEY } from '../key.js';
import { event } from '../schema/intents.js';
import { object } from '../schema/object.js';

export const escalation = object(
  (field) => ({
    /** The process instance that contains the throwing element. */
    processInstanceKey: field.key(NO_KEY),
    escalationCode: field.identifier(''),
    throwElementId: field.identifier(''),
    /** The ID of the catch event; empty if no event catches the escalation. */
    catchElementId: field.identifier(''),
  }),
  { tenantId: DEFAULT_TENANT_JSON },
);

export const escalationIntents = {
  ESCALATED: event(0),
  NOT_ESCALATED: event(1),
} as const;
