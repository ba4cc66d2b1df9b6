/**
 * PROCESS_INSTANCE (spec 03 §8.10): a life cycle step of an element instance. The process instance itself also counts as an
 * element instance.
 */
import { BPMN_ELEMENT_TYPES, BPMN_EVENT_TYPES, DEFAULT_TENANT_ID } from '../enums.js';
import { NO_KEY } from '../key.js';
import type { Infer } from '../schema/description.js';
import { banningCommand, command, event } from '../schema/intents.js';
import { object } from '../schema/object.js';
import {
  SINCE_8_9,
  STORED_ONLY,
  STORED_ONLY_SINCE_1_1,
  STORED_ONLY_SINCE_8_10,
  STORED_ONLY_SINCE_HARDENING,
} from '../schema/since.js';
import { elementPathFields } from './element-paths.js';

export const processInstance = object((field) => ({
  bpmnProcessId: field.identifier(''),
  version: field.int(-1),
  processDefinitionKey: field.key(NO_KEY),
  /** The key of the process instance that contains the element. A called process is an instance with its own key. */
  processInstanceKey: field.key(NO_KEY),
  elementId: field.identifier(''),
  /** Element instance key of the enclosing scope; none for the process. */
  flowScopeKey: field.key(NO_KEY),
  bpmnElementType: field.enumeration(BPMN_ELEMENT_TYPES, 'UNSPECIFIED'),
  bpmnEventType: field.enumeration(BPMN_EVENT_TYPES, 'UNSPECIFIED'),
  /** Process instance of the calling call activity. */
  parentProcessInstanceKey: field.key(NO_KEY),
  /** Element instance key of the calling call activity. */
  parentElementInstanceKey: field.key(NO_KEY),
  tenantId: field.identifier(DEFAULT_TENANT_ID),
  /** In ELEMENT_ACTIVATED of a multi-instance body, the number of inner instances that it will activate. */
  loopCardinality: field.int(0, STORED_ONLY),
  /** `tags` and `businessId` are only set in the records of the process element itself (spec 30 §7.1). */
  tags: field.identifiers(SINCE_8_9),
  /** The business ID; empty if the instance has none. A called instance gets it from its call activity (spec 36 §6). */
  businessId: field.identifier('', SINCE_8_9),
  /**
   * The fields that give the element's path from the root process instance. They are set only in ELEMENT_ACTIVATING and
   * ELEMENT_MIGRATED.
   */
  ...elementPathFields(field),
  /**
   * The username of the person who started the instance, or empty. It is only set in the records of a root process element (ADR
   * 137).
   */
  startedBy: field.identifier('', STORED_ONLY_SINCE_HARDENING),
  /**
   * If the business ID was assigned after the instance started, the key of the event that assigned it. Only entities that were
   * created later, and so have a higher key, carry the business ID (ADR 106).
   */
  businessIdAssignmentKey: field.key(NO_KEY, STORED_ONLY_SINCE_8_10),
  /** In CANCEL, whether the instance ends without running its `canceling` and `cancel` listeners (ADR 221). */
  skipsListeners: field.boolean(false, STORED_ONLY_SINCE_1_1),
}));
export type ProcessInstanceValue = Infer<typeof processInstance>;

export const processInstanceIntents = {
  CANCEL: command(0),
  SEQUENCE_FLOW_TAKEN: event(1),
  ELEMENT_ACTIVATING: event(2),
  ELEMENT_ACTIVATED: event(3),
  ELEMENT_COMPLETING: event(4),
  ELEMENT_COMPLETED: event(5),
  ELEMENT_TERMINATING: event(6),
  ELEMENT_TERMINATED: event(7),
  ACTIVATE_ELEMENT: banningCommand(8),
  COMPLETE_ELEMENT: banningCommand(9),
  TERMINATE_ELEMENT: banningCommand(10),
  /** Zeebe added this intent and the following ones after 8.3 (spec 03 §12). */
  ELEMENT_MIGRATED: event(11),
  COMPLETE_EXECUTION_LISTENER: banningCommand(12, SINCE_8_9),
  CONTINUE_TERMINATING_ELEMENT: banningCommand(14, SINCE_8_9),
  /** A migration removes a token that waits on a sequence flow (spec 30 §8.2). */
  SEQUENCE_FLOW_DELETED: event(15, SINCE_8_9),
} as const;
