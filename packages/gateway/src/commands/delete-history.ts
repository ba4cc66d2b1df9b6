/**
 * Deletes the history of an ended process instance or of a decision evaluation (ADR 125). The engine has no state for either, so
 * the request supplies the tenant and the definition ids from the read model.
 */
import { type HistoryDeletionValue, type Permission, perResource, VALUE_TYPES } from '@grevy/protocol';
import type { Referenced, UnaryCommand } from '../command.js';
import type { GivenKey } from '../given-key.js';
import { authorize } from '../authorize.js';

export interface DeleteHistory extends Referenced {
  readonly resourceKey: GivenKey;
  readonly tenantId: string;
  /** The id of the process, or the ids of the decisions. */
  readonly definitionIds: readonly string[];
}

export const deleteProcessInstanceHistory = deletionOf(
  'PROCESS_INSTANCE',
  'PROCESS_DEFINITION.DELETE_PROCESS_INSTANCE',
);

/** Deletes the history of a decision evaluation, including all decisions that it evaluated. */
export const deleteDecisionEvaluationHistory = deletionOf(
  'DECISION_INSTANCE',
  'DECISION_DEFINITION.DELETE_DECISION_INSTANCE',
);

function deletionOf(
  resourceType: HistoryDeletionValue['resourceType'],
  permission: Permission,
): UnaryCommand<DeleteHistory> {
  return {
    permission: perResource(permission),
    execute: (
      { resourceKey: givenKey, tenantId, definitionIds, operationReference },
      caller,
      { commands },
    ) => {
      if (definitionIds.length === 0) authorize(caller.access, permission);
      for (const id of definitionIds) authorize(caller.access, permission, id);
      return commands.sendByKey(
        {
          valueType: 'HISTORY_DELETION',
          intent: 'DELETE',
          operationReference,
          valueFor: (resourceKey) =>
            VALUE_TYPES.HISTORY_DELETION.value.create({ resourceKey, resourceType, tenantId }),
          unknownKey: (key) => `Expected to delete the history with key '${key}', but there is none`,
        },
        givenKey,
        caller,
      );
    },
  };
}
