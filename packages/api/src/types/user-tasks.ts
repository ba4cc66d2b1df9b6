/** The schemas of the published API for user tasks. */
import { MAX_PAGE_ITEMS } from '../limits.js';
import { choiceComparisons, dateComparisons, textComparisons } from '../schema/comparisons.js';
import { listOf, mapOf, namedObject, object } from '../schema/composites.js';
import { filter } from '../schema/filter.js';
import { document, flag, integer, key, text } from '../schema/scalars.js';
import { named, nullable, optional } from '../schema/schema.js';
import { AUDIT_LOG_ACTOR_TYPES, AUDIT_LOG_OPERATION_TYPES, AUDIT_LOG_RESULTS } from './enumerations.js';

/** A field that is missing or null keeps the attribute; an empty string or list clears it. */
const CHANGEABLE = {
  dueDate: optional(text),
  followUpDate: optional(text),
  candidateUsers: optional(listOf(text)),
  candidateGroups: optional(listOf(text)),
  priority: optional(integer),
};

/** A Grevy extension: attributes as the caller has read them. The request is rejected if one of them has changed since. */
export const EXPECTED_ATTRIBUTES = {
  expected: optional(object({ assignee: optional(text), ...CHANGEABLE }, 'refused')),
};

export const userTaskAssignmentRequest = namedObject('UserTaskAssignmentRequest', {
  assignee: optional(text),
  allowOverride: optional(flag, true),
  action: optional(text),
  ...EXPECTED_ATTRIBUTES,
});

export const userTaskUpdateRequest = namedObject('UserTaskUpdateRequest', {
  changeset: optional(namedObject('Changeset', CHANGEABLE, 'ignored')),
  action: optional(text),
  ...EXPECTED_ATTRIBUTES,
});

/** The part of a job's result that a task listener gives. */
export const TASK_LISTENER_RESULT = {
  denied: optional(flag),
  deniedReason: optional(text),
  corrections: optional(
    namedObject('JobResultCorrections', { assignee: optional(text), ...CHANGEABLE }, 'ignored'),
  ),
};

export const userTaskAuditLogFilter = named(
  'UserTaskAuditLogFilter',
  filter({
    operationType: choiceComparisons(...AUDIT_LOG_OPERATION_TYPES),
    result: choiceComparisons(...AUDIT_LOG_RESULTS),
    timestamp: dateComparisons,
    actorType: choiceComparisons(...AUDIT_LOG_ACTOR_TYPES),
    actorId: textComparisons,
  }),
);

export const userTaskCompletionRequest = namedObject('UserTaskCompletionRequest', {
  variables: optional(document),
  action: optional(text),
  /** A Grevy extension: whether to reject variables that the task's form could not have submitted. */
  checkForm: optional(flag),
  /** A Grevy extension: the masked values that the submitted form has left unchanged, and for which it sends placeholders. */
  keptValues: optional(document),
  /** A Grevy extension: the SHA-256 of each variable as the caller has read it, or an empty string if it did not exist. */
  expectedVariables: optional(mapOf(text, MAX_PAGE_ITEMS)),
});

export const userTaskProperties = namedObject('UserTaskProperties', {
  action: text,
  assignee: nullable(text),
  candidateGroups: listOf(text),
  candidateUsers: listOf(text),
  changedAttributes: listOf(text),
  dueDate: nullable(text),
  followUpDate: nullable(text),
  formKey: nullable(key),
  priority: nullable(integer),
  userTaskKey: nullable(key),
});

export const userTaskVariableFilter = named(
  'UserTaskVariableFilter',
  filter({
    name: textComparisons,
  }),
);
