/** How record format 8.9 replaces or omits the names that were added in 8.10, which its consumers do not know (spec 03 §13). */
import {
  BPMN_ELEMENT_TYPES,
  BPMN_EVENT_TYPES,
  ERROR_TYPES,
  JOB_KINDS,
  JOB_LISTENER_EVENT_TYPES,
} from '../enums.js';
import type { Nearest, Replacements } from './nearest-names.js';

const ELEMENT_TYPES: Nearest<typeof BPMN_ELEMENT_TYPES, 'AD_HOC_SUB_PROCESS_INNER_INSTANCE'> = {};

const EVENT_TYPES: Nearest<typeof BPMN_EVENT_TYPES, 'COMPENSATION'> = {};

const INCIDENT_TYPES: Nearest<typeof ERROR_TYPES, 'AD_HOC_SUB_PROCESS_NO_RETRIES'> = {
  SECRET_RESOLUTION_ERROR: 'IO_MAPPING_ERROR',
};

const KINDS_OF_JOBS: Nearest<typeof JOB_KINDS, 'AD_HOC_SUB_PROCESS'> = {};

const LISTENER_EVENT_TYPES: Nearest<typeof JOB_LISTENER_EVENT_TYPES, 'CANCELING'> = {
  BEFORE_ALL: 'START',
  CANCEL: 'END',
};

const BY_ENUMERATION = new Map<readonly string[], Replacements>([
  [BPMN_ELEMENT_TYPES, ELEMENT_TYPES],
  [BPMN_EVENT_TYPES, EVENT_TYPES],
  [ERROR_TYPES, INCIDENT_TYPES],
  [JOB_KINDS, KINDS_OF_JOBS],
  [JOB_LISTENER_EVENT_TYPES, LISTENER_EVENT_TYPES],
]);

/** The batch operation types and resource types that have no counterpart in 8.9. The format omits records with these types. */
const LEFT_OUT_TYPES: ReadonlySet<string> = new Set([
  'SUSPEND_PROCESS_INSTANCE',
  'RESUME_PROCESS_INSTANCE',
  'UPDATE_JOB',
  'SECRET',
]);

/** The permissions that format 8.9 removes from an authorization record. */
const NEWER_PERMISSIONS: ReadonlySet<string> = new Set([
  'SUSPEND_PROCESS_INSTANCE',
  'CREATE_BATCH_OPERATION_SUSPEND_PROCESS_INSTANCE',
  'CREATE_BATCH_OPERATION_UPDATE_JOB',
  'REVEAL',
]);

/**
 * Returns the name that format 8.9 shows for a value of an enumeration.
 * @param enumeration must be the same array object that the field's schema uses
 */
export function nameIn8_9(enumeration: readonly string[], name: string): string {
  return BY_ENUMERATION.get(enumeration)?.[name] ?? name;
}

/** Whether a batch operation type, or the resource type of an authorization, was added after 8.9. */
export function isTypeNewerThan8_9(type: string): boolean {
  return LEFT_OUT_TYPES.has(type);
}

export function isPermissionNewerThan8_9(permission: string): boolean {
  return NEWER_PERMISSIONS.has(permission);
}
