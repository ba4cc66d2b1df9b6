/** RUNTIME_INSTRUCTION (spec 30 §7.3): an instruction that a process instance was created with has taken effect. */
import { DEFAULT_TENANT_ID } from '../enums.js';
import { event } from '../schema/intents.js';
import { object } from '../schema/object.js';
import { SINCE_8_9 } from '../schema/since.js';

export const runtimeInstruction = object((field) => ({
  processInstanceKey: field.key(),
  /** The element after which the runtime instruction terminated the process instance. */
  elementId: field.identifier(),
  tenantId: field.identifier(DEFAULT_TENANT_ID),
}));

export const runtimeInstructionIntents = {
  INTERRUPTED: event(0, SINCE_8_9),
} as const;
