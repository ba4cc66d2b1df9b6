/** Grevy's own REST operations for modifications. Unlike Camunda's, they reject a move that would repeat, skip or strand work. */
import {
  batchOperationCreatedResult,
  checkedBatchModification,
  checkedModification,
  key,
  modificationDryRun,
  modificationResult,
  optional,
} from '@grevy/api';
import { formatMoveConflict } from '@grevy/api/migration-words';
import { permissionToCreate } from '@grevy/gateway/commands/create-batch-operation';
import { checkModification, modifyProcessInstance } from '@grevy/gateway/commands/modify-process-instance';
import { keyFromText } from '@grevy/protocol';
import { idOfTokenConflict } from '@grevy/protocol/migration-conflicts';
import { startBatchOperation } from '../../batch-operation-requests.js';
import { jsonBody } from '../../http/request-body.js';
import { operation } from '../../operation.js';
import { invalidArgument } from '../../problem.js';
import { modificationOf } from '../../process-instances/modification.js';
import { modifyInOwnRuns } from '../../process-instances/moves-in-own-runs.js';
import { ok } from '../../response.js';

export const MODIFICATION_OPERATIONS = [
  operation({
    method: 'POST',
    path: '/grevy/process-instances/{processInstanceKey}/modification',
    summary: 'Modify a running process instance, and say how many elements that has activated and terminated',
    writes: true,
    permission: modifyProcessInstance.permission,
    body: jsonBody(checkedModification),
    query: { maxSourceKey: optional(key) },
    response: ok(modificationResult),
    handle: async ({ path, query, body }, call) => {
      const maxSourceKey = query.maxSourceKey === undefined ? undefined : keyFromText(query.maxSourceKey);
      if (query.maxSourceKey !== undefined && maxSourceKey === undefined)
        throw invalidArgument('Expected maxSourceKey to be the key of an element instance');
      const modified = await modifyInOwnRuns(call, modifyProcessInstance, {
        ...modificationOf(path.processInstanceKey, body),
        maxSourceKey,
        acceptedConflictIds: body.acceptedConflictIds,
      });
      return {
        activatedElements: modified.activateInstructions.length,
        terminatedElements: modified.terminateInstructions.length,
      };
    },
  }),
  operation({
    method: 'POST',
    path: '/grevy/process-instances/{processInstanceKey}/modification-dry-run',
    summary: 'Say how many tokens a modification would move, and which conflicts that would cause',
    // The dry run counts as a write although it changes no instance, because it appends a command to the log.
    writes: true,
    permission: checkModification.permission,
    body: jsonBody(checkedModification),
    response: ok(modificationDryRun),
    handle: async ({ path, body }, call) => {
      const { movedTokens, tokenConflicts } = await modifyInOwnRuns(
        call,
        checkModification,
        modificationOf(path.processInstanceKey, body),
      );
      const conflicts = tokenConflicts.map((each) => ({
        id: idOfTokenConflict(each),
        message: formatMoveConflict(each),
      }));
      return { movedTokens, conflicts };
    },
  }),
  operation({
    method: 'POST',
    path: '/grevy/process-instances/modification',
    summary: 'Move the tokens of all instances that match a filter, except where that would cause a conflict',
    writes: true,
    permission: permissionToCreate('MODIFY_PROCESS_INSTANCE'),
    body: jsonBody(checkedBatchModification),
    response: ok(batchOperationCreatedResult),
    handle: ({ body }, call) => {
      const { moveInstructions, acceptedConflictIds } = body;
      return startBatchOperation(
        call,
        {
          batchOperationType: 'MODIFY_PROCESS_INSTANCE',
          moveInstructions,
          rejectsConflicts: true,
          acceptedConflictIds,
        },
        body,
      );
    },
  }),
];
