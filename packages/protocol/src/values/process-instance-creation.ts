/** PROCESS_INSTANCE_CREATION (spec 03 §8.9): a client starts a process instance. */
import { DEFAULT_TENANT_ID } from '../enums.js';
import { EMPTY_DOCUMENT } from '../json-text.js';
import { NO_KEY } from '../key.js';
import type { Infer } from '../schema/description.js';
import { command, event } from '../schema/intents.js';
import { object } from '../schema/object.js';
import { SINCE_8_9, STORED_ONLY, STORED_ONLY_SINCE_1_6, STORED_ONLY_SINCE_8_10 } from '../schema/since.js';
import { NO_RESTART, restartInstruction } from './process-instance-restart.js';
import { traceparentField } from './traceparent.js';

/** An element to start at. */
export const processInstanceCreationStartInstruction = object((field) => ({
  elementId: field.identifier(),
}));

/** Terminates the new process instance when an element has ended (spec 30 §7.3). */
export const processInstanceCreationRuntimeInstruction = object((field) => ({
  type: field.enumeration(['TERMINATE_PROCESS_INSTANCE']),
  afterElementId: field.identifier(),
}));

export const processInstanceCreation = object((field) => ({
  /**
   * The ID of the process to start. In the CREATED event, the engine fills in this field, `processDefinitionKey` and `version`.
   */
  bpmnProcessId: field.identifier(''),
  processDefinitionKey: field.key(NO_KEY),
  /** The version of the process to start, or -1 for the latest. */
  version: field.int(-1),
  /** The key of the new instance; set only in CREATED. */
  processInstanceKey: field.key(NO_KEY),
  variables: field.document(EMPTY_DOCUMENT),
  /** Elements to start at; empty for the none start event. */
  startInstructions: field.listOf(processInstanceCreationStartInstruction),
  tenantId: field.identifier(DEFAULT_TENANT_ID),
  /** Names of the variables that a result shall contain; empty for all. */
  fetchVariables: field.identifiers(STORED_ONLY),
  /** The tags of the new instance. CREATED has them without duplicates. */
  tags: field.identifiers(SINCE_8_9),
  /** The business ID of the new instance; empty if it has none. */
  businessId: field.identifier('', SINCE_8_9),
  runtimeInstructions: field.listOf(processInstanceCreationRuntimeInstruction, SINCE_8_9),
  /** Selects the newest version that has this tag; empty for none. */
  versionTag: field.identifier('', STORED_ONLY_SINCE_8_10),
  /**
   * This field and `requestHash` are set only in a command that has an idempotency key. Both are explained at the value type
   * IDEMPOTENCY_KEY.
   */
  idempotencyHash: field.string('', STORED_ONLY_SINCE_1_6),
  requestHash: field.string('', STORED_ONLY_SINCE_1_6),
  /** Describes the ended instance that the new instance restarts. It is only set in commands. */
  restart: field.object(restartInstruction, NO_RESTART, STORED_ONLY_SINCE_1_6),
  traceparent: traceparentField(field),
}));
export type ProcessInstanceCreationValue = Infer<typeof processInstanceCreation>;

export const processInstanceCreationIntents = {
  CREATE: command(0),
  CREATED: event(1),
  CREATE_WITH_AWAITING_RESULT: command(2),
  /** The dry run of a restart. */
  CHECK: command(100, STORED_ONLY_SINCE_1_6),
} as const;
