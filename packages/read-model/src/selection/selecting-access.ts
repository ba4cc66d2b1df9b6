/** Determines the rows to which a caller's filter is applied when it selects the items of a batch operation (spec 32 §4). */
import {
  type Access,
  type BatchOperationType,
  type Permission,
  permittedIds,
  repairingAccess,
  withAllPermissions,
  withScopes,
} from '@grevy/protocol';
import { permissionToRead } from '../entities/entities.js';
import type { EntityKind, Filter } from '../query.js';

/** The permission of the single command that each type of batch operation applies to its items. */
export const ITEM_PERMISSIONS: Readonly<Record<BatchOperationType, Permission>> = {
  CANCEL_PROCESS_INSTANCE: 'PROCESS_DEFINITION.CANCEL_PROCESS_INSTANCE',
  DELETE_DECISION_INSTANCE: 'DECISION_DEFINITION.DELETE_DECISION_INSTANCE',
  DELETE_PROCESS_INSTANCE: 'PROCESS_DEFINITION.DELETE_PROCESS_INSTANCE',
  MIGRATE_PROCESS_INSTANCE: 'PROCESS_DEFINITION.UPDATE_PROCESS_INSTANCE',
  MODIFY_PROCESS_INSTANCE: 'PROCESS_DEFINITION.MODIFY_PROCESS_INSTANCE',
  RESOLVE_INCIDENT: 'PROCESS_DEFINITION.UPDATE_PROCESS_INSTANCE',
  UPDATE_JOB: 'PROCESS_DEFINITION.UPDATE_PROCESS_INSTANCE',
  RESUME_PROCESS_INSTANCE: 'PROCESS_DEFINITION.SUSPEND_PROCESS_INSTANCE',
  SUSPEND_PROCESS_INSTANCE: 'PROCESS_DEFINITION.SUSPEND_PROCESS_INSTANCE',
};

/** The fields that hold no business data. A field that is added later counts as business data until it is listed here. */
const STRUCTURAL_FIELDS: ReadonlySet<string> = new Set([
  ...['tenantId', 'state', 'startDate', 'endDate', 'evaluationDate', 'batchOperationId', 'batchOperationKey'],
  ...['isOutcomeUnknown', 'suspendedDate'],
  ...['processInstanceKey', 'parentProcessInstanceKey', 'parentElementInstanceKey', 'elementInstanceKey'],
  ...['processDefinitionKey', 'processDefinitionId', 'processDefinitionName'],
  ...['processDefinitionVersion', 'processDefinitionVersionTag'],
  ...['elementId', 'elementInstanceState', 'hasIncident', 'hasElementInstanceIncident', 'hasRetriesLeft'],
  ...['decisionEvaluationKey', 'decisionEvaluationInstanceKey', 'decisionRequirementsKey'],
  ...['decisionDefinitionKey', 'rootDecisionDefinitionKey', 'decisionDefinitionId', 'decisionDefinitionName'],
  ...['decisionDefinitionVersion', 'decisionDefinitionType'],
  ...['jobKey', 'kind', 'listenerEventType', 'priority', 'retries', 'hasFailedWithRetriesLeft'],
  ...['creationTime', 'lastUpdateTime', 'deadline', 'endTime'],
]);

/**
 * Whether a filter tests business data. Such a filter counts as reading, because the number of selected items reveals whether it
 * has matched.
 */
function testsBusinessData(filter: Filter): boolean {
  if (filter.kind === 'all' || filter.kind === 'any') return filter.filters.some(testsBusinessData);
  return filter.kind !== 'field' || !STRUCTURAL_FIELDS.has(filter.field);
}

/**
 * Returns the read permission that a caller needs to select the items of a batch operation with this filter. Returns undefined if
 * the filter tests no business data, such as variables, because it then reveals nothing.
 */
export function permissionToFilter(type: BatchOperationType, filter: Filter): Permission | undefined {
  if (!testsBusinessData(filter)) return undefined;
  return permissionToRead(type === 'DELETE_DECISION_INSTANCE' ? 'decision-instances' : 'process-instances');
}

/**
 * Restricts a caller's access for selecting the items of a batch operation. The result can read a row only if the caller may
 * change it and may also search it with this filter.
 */
export function selectingAccess(
  access: Access,
  kind: EntityKind,
  type: BatchOperationType,
  filter: Filter,
): Access {
  const { permissions } = type === 'RESOLVE_INCIDENT' ? repairingAccess(access) : access;
  if (permissions.kind === 'all') return access;
  const toFilter = permissionToFilter(type, filter);
  const changeable = permittedIds(permissions, ITEM_PERMISSIONS[type]);
  const readable = toFilter && permittedIds(permissions, toFilter);
  const resourceIds = changeable?.filter((id) => readable?.includes(id) !== false) ?? readable;
  if (resourceIds === undefined) return withAllPermissions(access);
  const scope = { resourceIds, properties: [] };
  return { ...access, permissions: withScopes(permissions, [[permissionToRead(kind), scope]]) };
}
