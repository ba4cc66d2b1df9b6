/** The schemas of the published API for user tasks. */
import { choiceComparisons, dateComparisons, textComparisons } from '../schema/comparisons.js';
import { listOf, object } from '../schema/composites.js';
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

export const userTaskAssignmentRequest = named(
  'UserTaskAssignmentRequest',
  object({ assignee: optional(text), allowOverride: optional(flag, true), action: optional(text) }),
);

export const userTaskUpdateRequest = named(
  'UserTaskUpdateRequest',
  object({ changeset: optional(named('Changeset', object(CHANGEABLE, 'ignored'))), action: optional(text) }),
);

/** The part of a job's result that a task listener gives. */
export const TASK_LISTENER_RESULT = {
  denied: optional(flag),
  deniedReason: optional(text),
  corrections: optional(
    named('JobResultCorrections', object({ assignee: optional(text), ...CHANGEABLE }, 'ignored')),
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

export const userTaskCompletionRequest = named(
  'UserTaskCompletionRequest',
  object({
    variables: optional(document),
    action: optional(text),
    /** A Grevy extension: the masked values that the submitted form has left unchanged, and for which it sends placeholders. */
    keptValues: optional(document),
  }),
);

export const userTaskProperties = named(
  'UserTaskProperties',
  object({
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
  }),
);

export const userTaskVariableFilter = named(
  'UserTaskVariableFilter',
  filter({
    name: textComparisons,
  }),
);
