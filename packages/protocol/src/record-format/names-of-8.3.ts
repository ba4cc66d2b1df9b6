/**
 * The names that record format 8.3 shows in place of enumeration values that were added later (spec 03 §13). Consumers of that
 * format would drop a record, or stop, at an unknown name.
 */
import {
  BPMN_ELEMENT_TYPES,
  BPMN_EVENT_TYPES,
  DECISION_TYPES,
  ERROR_TYPES,
  VARIABLE_UPDATE_SEMANTICS,
} from '../enums.js';
import type { RejectionType } from '../rejections.js';
import type { Nearest, Replacements } from './nearest-names.js';

const ELEMENT_TYPES: Nearest<typeof BPMN_ELEMENT_TYPES, 'SEND_TASK'> = {
  AD_HOC_SUB_PROCESS: 'SUB_PROCESS',
  AD_HOC_SUB_PROCESS_INNER_INSTANCE: 'SUB_PROCESS',
};

const EVENT_TYPES: Nearest<typeof BPMN_EVENT_TYPES, 'TIMER'> = { COMPENSATION: 'NONE' };

const INCIDENT_TYPES: Nearest<typeof ERROR_TYPES, 'FORM_NOT_FOUND'> = {
  RESOURCE_NOT_FOUND: 'FORM_NOT_FOUND',
  EXECUTION_LISTENER_NO_RETRIES: 'JOB_NO_RETRIES',
  TASK_LISTENER_NO_RETRIES: 'JOB_NO_RETRIES',
  AD_HOC_SUB_PROCESS_NO_RETRIES: 'JOB_NO_RETRIES',
  SECRET_RESOLUTION_ERROR: 'IO_MAPPING_ERROR',
};

const DECISION_LOGIC_TYPES: Nearest<typeof DECISION_TYPES, 'UNKNOWN'> = {};

const UPDATE_SEMANTICS: Nearest<typeof VARIABLE_UPDATE_SEMANTICS, 'LOCAL'> = {};

type RejectionTypeOf8_3 =
  | 'INVALID_ARGUMENT'
  | 'NOT_FOUND'
  | 'ALREADY_EXISTS'
  | 'INVALID_STATE'
  | 'PROCESSING_ERROR'
  | 'EXCEEDED_BATCH_RECORD_SIZE'
  | 'NULL_VAL';

const REJECTIONS: Readonly<Record<Exclude<RejectionType, RejectionTypeOf8_3>, RejectionTypeOf8_3>> = {
  FORBIDDEN: 'INVALID_STATE',
};

const BY_ENUMERATION = new Map<readonly string[], Replacements>([
  [BPMN_ELEMENT_TYPES, ELEMENT_TYPES],
  [BPMN_EVENT_TYPES, EVENT_TYPES],
  [ERROR_TYPES, INCIDENT_TYPES],
  [DECISION_TYPES, DECISION_LOGIC_TYPES],
  [VARIABLE_UPDATE_SEMANTICS, UPDATE_SEMANTICS],
]);

/**
 * Returns the name that format 8.3 shows for a value of an enumeration.
 * @param enumeration must be the same array object that the field's schema uses
 */
export function nameIn8_3(enumeration: readonly string[], name: string): string {
  return BY_ENUMERATION.get(enumeration)?.[name] ?? name;
}

export function rejectionTypeIn8_3(type: RejectionType): RejectionType {
  if (type === 'NULL_VAL') return type;
  return (REJECTIONS as Replacements<RejectionType>)[type] ?? type;
}
